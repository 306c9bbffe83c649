package sys.storage.raft.node.state;

/**
 * Tracks how far back the state can be read and watched, and compacts the history. Not thread-safe.
 *
 * <p>From {@link ReplicatedSettings#LEVEL} on, the log sets the history limits, so that a command
 * sees the same history on all members. Below that level, each member uses its own setting.
 */
final class HistoryCompactor {

  /** The most revisions that one call of {@link #compact} discards, so that no write is slow. */
  private static final int FORGOTTEN_PER_CHANGE = 64;

  private final History history;
  private final KeyRecordStore records;
  private HistoryLimits limits;
  private boolean agreed;
  private long oldest;
  private long oldestForAll;
  private boolean pinned;

  /**
   * The compaction state that a snapshot stores.
   *
   * @param oldest the oldest revision that this member can read
   * @param oldestForAll the oldest revision that a command may refer to. Every member can read it,
   *     even a member that kept less history than the others before the log set the limits
   * @param limits the history limits
   * @param agreed whether the limits come from the log
   */
  record Reach(long oldest, long oldestForAll, HistoryLimits limits, boolean agreed) {

    /** Returns the compaction state of a member whose log has not set the history limits yet. */
    static Reach from(long oldest, HistoryLimits limits) {
      return new Reach(oldest, oldest, limits, false);
    }
  }

  HistoryCompactor(History history, KeyRecordStore records, Reach reach) {
    this.history = history;
    this.records = records;
    this.limits = reach.limits();
    this.agreed = reach.agreed();
    this.oldest = reach.oldest();
    this.oldestForAll = reach.oldestForAll();
  }

  Reach reach() {
    return new Reach(oldest, oldestForAll, limits, agreed);
  }

  /** The oldest revision that this member can read. */
  long oldest() {
    return oldest;
  }

  /** See {@link Reach#oldestForAll}. */
  long oldestForAll() {
    return oldestForAll;
  }

  /** The oldest revision whose changes are still available to watches. */
  long firstWatched() {
    return Math.max(oldest, history.forgotten() + 1);
  }

  /** Returns a hash of the fields that the log determines, or 0 until the log sets the limits. */
  long hash() {
    if (!agreed) {
      return 0;
    }
    long kept = ContentHash.mix(limits.historyRevisions() ^ ContentHash.mix(limits.historyBytes()));
    return ContentHash.mix(oldestForAll ^ kept);
  }

  /** Compacts the revisions that exceed the history limits. */
  void advance(long newest) {
    long within = oldest;
    while (newest - within > limits.historyRevisions()
        || history.end() - history.startOf(within + 1) > limits.historyBytes()) {
      within++;
    }
    compact(within);
  }

  /** Compacts the history before a revision, which must exist. That revision stays readable. */
  void compact(long revision) {
    oldest = Math.max(oldest, revision);
    // Even if members kept different amounts of history, each can read from this revision on.
    oldestForAll = Math.max(oldestForAll, revision);
    for (int i = 0; i < FORGOTTEN_PER_CHANGE && !pinned && keepsTooMuch(); i++) {
      forgetOldest();
    }
  }

  /**
   * Whether a revision should be discarded. The changes of the oldest readable revision are kept
   * for watches that start there, unless the history would exceed its size limit.
   */
  private boolean keepsTooMuch() {
    long surplus = oldest - history.forgotten();
    return surplus > 1 || (surplus == 1 && history.bytes() > limits.historyBytes());
  }

  private void forgetOldest() {
    long forgotten = history.forgotten() + 1;
    long end = history.startOf(forgotten + 1);
    for (long at = history.startOf(forgotten); at < end; at = history.after(at)) {
      dropMarkOfDeletion(at);
    }
    history.forgetOldest();
  }

  private void dropMarkOfDeletion(long position) {
    HistoryRecord change = history.at(position);
    if (change.deletion() && change.next() == HistoryRecord.NONE) {
      records.remove(change.key());
    }
  }

  /** Adopts the history limits from a log entry, as every member does at that entry. */
  void setLimits(HistoryLimits named, long newest) {
    if (!agreed) {
      // Until now each member used its own limits, so the newest revision is the only one that
      // every member is certain to have.
      oldestForAll = newest;
      agreed = true;
    }
    limits = named;
    advance(newest);
  }

  /** Discards the whole history, even if a capture has pinned it. */
  void forgetAll(long newest) {
    while (history.forgotten() < newest) {
      forgetOldest();
    }
  }

  /** Prevents compaction from discarding any change until {@link #unpin} is called. */
  void pin() {
    pinned = true;
  }

  void unpin() {
    pinned = false;
  }
}
