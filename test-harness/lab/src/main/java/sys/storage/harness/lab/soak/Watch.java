package sys.storage.harness.lab.soak;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.MemberView;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Monitors the run while faults are injected. It prints progress, gives the clients the members'
 * current addresses, and records leader changes. Not thread-safe.
 */
final class Watch {

  private static final long INTERVAL_MILLIS = 1_000;

  /** Without a terminal, progress lines cannot be overwritten, so they are printed less often. */
  private static final Duration LINE_INTERVAL = Duration.ofSeconds(10);

  private final Members members;
  private final Consumer<List<URI>> clients;
  private final HistoryRecorder history;
  private final Events events;
  private final Terminal terminal;
  private Set<URI> endpoints = Set.of();
  private Optional<MemberView> first = Optional.empty();
  private long term;
  private long answered;
  private long atNanos;

  /**
   * Creates the monitor.
   *
   * @param clients receives the members' addresses whenever they change
   */
  Watch(
      Members members,
      Consumer<List<URI>> clients,
      HistoryRecorder history,
      Events events,
      Terminal terminal) {
    this.members = members;
    this.clients = clients;
    this.history = history;
    this.events = events;
    this.terminal = terminal;
    this.atNanos = history.nowNanos();
  }

  void until(BooleanSupplier over) {
    while (!over.getAsBoolean()) {
      Await.pause(INTERVAL_MILLIS);
      try {
        refresh();
        members.leader().ifPresent(this::leads);
      } catch (KubernetesClientException e) {
        events.say("the API server does not answer: " + e.getMessage());
      }
      tell();
    }
    terminal.eraseProgress();
  }

  /** Updates the clients' addresses, because a recreated pod has a new address. */
  void refresh() {
    List<URI> now = members.apiAddresses();
    if (!now.isEmpty() && !endpoints.equals(Set.copyOf(now))) {
      endpoints = new HashSet<>(now);
      clients.accept(now);
    }
  }

  private void leads(MemberView leader) {
    if (leader.term() > term) {
      term = leader.term();
      first = first.or(() -> Optional.of(leader));
      history.begin("leader", "%s leads term %d".formatted(leader.name(), term));
    }
  }

  private void tell() {
    long now = history.nowNanos();
    long count = history.answered();
    String line =
        String.format(
            Locale.ROOT,
            "%s  … %,d operations, %,.0f/s; %d faults, %d scalings, term %d",
            Events.seconds(now),
            count,
            (count - answered) * 1e9 / (now - atNanos),
            events.faultsMade(),
            events.scalings(),
            term);
    if (terminal.interactive()) {
      terminal.progress(line);
    } else if (now - atNanos >= LINE_INTERVAL.toNanos()) {
      terminal.line(line);
    } else {
      return;
    }
    answered = count;
    atNanos = now;
  }

  /** Returns how much the term has increased since the first leader was seen. */
  long elections() {
    return first.map(leader -> term - leader.term()).orElse(0L);
  }
}
