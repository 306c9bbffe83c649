package sys.storage.raft.server.process.host;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells systemd when the member has started, and feeds its watchdog while the member is alive.
 * Neither depends on a quorum for long, because the other members may wait for this machine's boot.
 */
public final class SystemdNotifier {
  private static final Logger log = LoggerFactory.getLogger(SystemdNotifier.class);

  private static final Duration WAIT_FOR_LEADER = Duration.ofSeconds(10);
  private static final Duration WAIT_FOR_CATCH_UP = Duration.ofMinutes(1);
  private static final Duration STARTING_INTERVAL = Duration.ofMillis(100);
  private static final Duration RUNNING_INTERVAL = Duration.ofSeconds(2);

  /**
   * The state of a member whose ports are open.
   *
   * @param problem why it is not ready; empty if it is
   */
  public record Health(
      boolean alive, boolean inCluster, boolean knowsLeader, Optional<String> problem) {}

  private final Predicate<String> socket;
  private boolean announced;
  private boolean warned;

  SystemdNotifier(Predicate<String> socket) {
    this.socket = socket;
  }

  /** Reports until the process ends. Returns at once if systemd has not asked for reports. */
  public static void run(Map<String, String> variables, Supplier<Health> health)
      throws InterruptedException {
    String name = variables.getOrDefault("NOTIFY_SOCKET", "");
    if (name.isEmpty()) {
      return;
    }
    var notifier = new SystemdNotifier(new NotifySocket(name)::send);
    Duration interval = interval(variables.getOrDefault("WATCHDOG_USEC", ""));
    long began = System.nanoTime();
    while (true) {
      notifier.report(health.get(), Duration.ofNanos(System.nanoTime() - began));
      Thread.sleep(notifier.announced || notifier.warned ? interval : STARTING_INTERVAL);
    }
  }

  private static Duration interval(String watchdogMicros) {
    return watchdogMicros.matches("[1-9]\\d{0,14}")
        ? Duration.ofNanos(
            Math.min(Long.parseLong(watchdogMicros) * 1_000 / 3, RUNNING_INTERVAL.toNanos()))
        : RUNNING_INTERVAL;
  }

  void report(Health health, Duration running) {
    Duration patience = health.knowsLeader() ? WAIT_FOR_CATCH_UP : WAIT_FOR_LEADER;
    boolean started =
        health.problem().isEmpty() || !health.inCluster() || running.compareTo(patience) >= 0;
    String status =
        health.problem().map(it -> "not ready: " + it.replace('\n', ' ')).orElse("ready");
    String message =
        (started && !announced ? "READY=1\n" : "")
            + (health.alive() ? "WATCHDOG=1\n" : "")
            + "STATUS="
            + status;
    if (socket.test(message)) {
      announced |= started;
    } else if (!warned) {
      warned = true;
      log.warn("cannot report to systemd, which may restart this member: check NOTIFY_SOCKET");
    }
  }
}
