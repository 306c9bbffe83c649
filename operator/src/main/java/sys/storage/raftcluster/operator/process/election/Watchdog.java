package sys.storage.raftcluster.operator.process.election;

import java.time.Duration;
import java.util.Optional;

/**
 * Finds out whether the operator can still do its work. Renewing the Lease takes so little that it
 * goes on when nothing else does, and no standby would then take over. Not thread-safe.
 */
public final class Watchdog {

  /** Several times as long as a call to the API server can take with its retries. */
  private static final Duration LONGEST_STANDSTILL = Duration.ofMinutes(2);

  private static final Duration LONGEST_BLINDNESS = Duration.ofMinutes(2);
  private static final Duration COLLECTION_PERIOD = Duration.ofSeconds(30);

  private Duration watchedAt = Duration.ZERO;
  private Optional<Signs> periodStart = Optional.empty();

  /**
   * The state of the operator at one moment.
   *
   * @param now the time on a monotonic clock
   * @param standstill how long passes have waited while none has begun
   * @param watching whether all watches work
   * @param collecting the time spent on garbage collection so far
   */
  public record Signs(Duration now, Duration standstill, boolean watching, Duration collecting) {}

  /** Returns why the operator should give up. Call this every few seconds. */
  public Optional<String> check(Signs signs) {
    if (signs.watching || periodStart.isEmpty()) {
      watchedAt = signs.now;
    }
    Signs start = periodStart.orElse(signs);
    Duration period = signs.now.minus(start.now);
    boolean periodEnds = period.compareTo(COLLECTION_PERIOD) >= 0;
    periodStart = Optional.of(periodEnds ? signs : start);
    if (periodEnds && signs.collecting.minus(start.collecting).compareTo(period.dividedBy(2)) > 0) {
      return Optional.of(
          "it spends most of its time collecting garbage: raise the memory limit of its container");
    }
    if (signs.standstill.compareTo(LONGEST_STANDSTILL) > 0) {
      return Optional.of("no pass has begun for %d s".formatted(signs.standstill.toSeconds()));
    }
    return signs.now.minus(watchedAt).compareTo(LONGEST_BLINDNESS) > 0
        ? Optional.of("a watch has been failing for two minutes: check the operator's roles")
        : Optional.empty();
  }
}
