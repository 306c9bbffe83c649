package sys.storage.raft.engine.state.keyspace.history;

import java.time.Duration;

/**
 * How much history one member retains beyond the {@link HistoryLimits}. Only reads and watches see
 * the retained history, so members may retain different amounts (rule 21 in
 * docs/internals/protocol.md).
 *
 * <p>A change takes its key, the replaced value and about 70 bytes. Retained history is part of
 * snapshots and backups, but counts neither toward {@code dbSize} nor toward a full memory.
 *
 * @param time how long a revision stays readable after the next one was written
 * @param historyBytes the size of the whole history at which the retention ends earlier
 * @param stateBytes the size of the whole state at which the retained history gives way to data
 */
public record HistoryRetention(Duration time, long historyBytes, long stateBytes) {

  public static final HistoryRetention NONE = new HistoryRetention(Duration.ZERO, 0, 0);

  /** Twice the interval at which Kubernetes compacts. */
  private static final Duration DEFAULT_TIME = Duration.ofMinutes(10);

  /** Returns the default time. A user who has lowered the limits wants a short history. */
  public static Duration defaultTime(HistoryLimits limits) {
    return limits.historyRevisions() < HistoryLimits.DEFAULTS.historyRevisions()
        ? Duration.ZERO
        : DEFAULT_TIME;
  }

  /** Returns the size that the history may have while the rest of the state takes this memory. */
  public long roomBeside(long dataBytes) {
    return time.isZero() ? 0 : Math.clamp(stateBytes - dataBytes, 0, historyBytes);
  }
}
