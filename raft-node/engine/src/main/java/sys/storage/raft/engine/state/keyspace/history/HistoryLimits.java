package sys.storage.raft.engine.state.keyspace.history;

/**
 * The history limits. The leader writes its own to the log, and all members apply those.
 *
 * @param historyRevisions the number of most recent revisions whose changes are kept
 * @param historyBytes the maximum size of those changes, including the values that they replaced
 */
public record HistoryLimits(long historyRevisions, long historyBytes) {

  public static final HistoryLimits DEFAULTS = new HistoryLimits(100_000, 16 << 20);

  /**
   * @throws IllegalArgumentException when a value is out of its range
   */
  public HistoryLimits {
    if (historyRevisions < 0 || historyBytes < 0) {
      throw new IllegalArgumentException(
          "historyRevisions %d and historyBytes %d must not be negative"
              .formatted(historyRevisions, historyBytes));
    }
  }
}
