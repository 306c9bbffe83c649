package sys.storage.harness.kubernetes.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a process for a later program. A pid alone would not do: it may belong to another process
 * by then.
 */
public record ProcessIdentity(long pid, Start start) {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private static final Pattern TEXT =
      Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})(?: ([0-9a-f-]{36}))?");

  /** When a process was started. */
  public sealed interface Start {

    /** On Linux: exact, and the same whatever happens to the wall clock. */
    record SinceBoot(long ticks, String bootId) implements Start {}

    /**
     * Where there is no {@code /proc}: by the wall clock, in milliseconds since the epoch; 0 where
     * the system does not tell. Another process that got the pid within the tolerance is taken for
     * it.
     */
    record ByClock(long millis) implements Start {
      private static final long TOLERANCE_MILLIS = 2_000;

      private boolean isNear(ByClock other) {
        return Math.abs(millis - other.millis) <= TOLERANCE_MILLIS;
      }
    }
  }

  public static ProcessIdentity of(ProcessHandle process) {
    return new ProcessIdentity(
        process.pid(), sinceBoot(process.pid()).orElseGet(() -> byClock(process)));
  }

  /** Reads {@link #text()}; empty when it is something else. */
  public static Optional<ProcessIdentity> parse(String text) {
    Matcher matcher = TEXT.matcher(text.strip());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    long start = Long.parseLong(matcher.group(2));
    String bootId = matcher.group(3);
    return Optional.of(
        new ProcessIdentity(
            Long.parseLong(matcher.group(1)),
            bootId == null ? new Start.ByClock(start) : new Start.SinceBoot(start, bootId)));
  }

  public String text() {
    return pid
        + " "
        + switch (start) {
          case Start.SinceBoot(long ticks, String bootId) -> ticks + " " + bootId;
          case Start.ByClock(long millis) -> Long.toString(millis);
        };
  }

  /** The very process, if it is alive. */
  public Optional<ProcessHandle> find() {
    return ProcessHandle.of(pid)
        .filter(process -> !ProcessEnd.hasCome(process))
        .filter(process ->
            switch (start) {
              case Start.SinceBoot known -> sinceBoot(pid).filter(known::equals).isPresent();
              case Start.ByClock known -> known.isNear(byClock(process));
            });
  }

  private static Optional<Start> sinceBoot(long pid) {
    try {
      String bootId = Files.readString(BOOT_ID).strip();
      return ProcessStat.of(pid).map(stat -> new Start.SinceBoot(stat.startTicks(), bootId));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Start.ByClock byClock(ProcessHandle process) {
    return new Start.ByClock(process.info().startInstant().map(Instant::toEpochMilli).orElse(0L));
  }
}
