package sys.storage.raft.node.state.keyspace;

import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.node.state.StateCapture;
import sys.storage.raft.node.state.history.History;
import sys.storage.raft.node.state.history.HistoryLimits;
import sys.storage.raft.node.state.history.HistoryPins;
import sys.storage.raft.node.state.history.HistoryRecord;

/**
 * Tracks how far back the state can be read and watched, and compacts the history. Not thread-safe.
 *
 * <p>From {@link FeatureLevel#REPLICATED_SETTINGS} on, the log sets the history limits, so that a
 * command sees the same history on all members. Below that level, each member uses its own setting.
 */
public final class HistoryCompactor {

  /**
   * How much history one call of {@link #compact} discards at most, besides twice the size of the
   * newest revision. No write is therefore slow, and discarding outpaces writing.
   */
  private static final int DISCARDED_BYTES = 128 << 10;

  /** The most revisions that are kept only for pins, because each takes a few bytes of heap. */
  private static final int SURPLUS_REVISIONS = 400_000;

  private static final long NOT_CAPTURED = Long.MAX_VALUE;

  private final History history;
  private final KeyRecordStore records;
  private HistoryLimits limits;
  private boolean agreed;
  private long oldest;
  private long oldestForAll;
  private HistoryPins pins = new HistoryPins(HistoryPins.Limits.DEFAULTS);

  /** The first revision whose changes a {@link StateCapture} needs. */
  private long captured = NOT_CAPTURED;

  /** The position in the history up to which the tombstones of deletions have been removed. */
  private long swept;

  /**
   * The compaction state that a snapshot stores.
   *
   * @param oldest the oldest revision that this member can read
   * @param oldestForAll the oldest revision that a command may refer to. Every member can read it,
   *     even a member that kept less history than the others before the log set the limits
   * @param limits the history limits
   * @param agreed whether the limits come from the log
   */
  public record Reach(long oldest, long oldestForAll, HistoryLimits limits, boolean agreed) {

    /** Returns the compaction state of a member whose log has not set the history limits yet. */
    public static Reach from(long oldest, HistoryLimits limits) {
      return new Reach(oldest, oldest, limits, false);
    }
  }

  HistoryCompactor(History history, KeyRecordStore records, Reach reach) {
    this.history = history;
    this.swept = history.startOf(history.forgotten() + 1);
    this.records = records;
    this.limits = reach.limits();
    this.agreed = reach.agreed();
    this.oldest = reach.oldest();
    this.oldestForAll = reach.oldestForAll();
  }

  public Reach reach() {
    return new Reach(oldest, oldestForAll, limits, agreed);
  }

  /** The oldest revision that this member can read. */
  public long oldest() {
    return oldest;
  }

  /** See {@link Reach#oldestForAll}. */
  long oldestForAll() {
    return oldestForAll;
  }

  /**
   * The oldest revision from which a new watch can start. The changes of the oldest readable
   * revision are kept for such watches, unless the history would exceed its size limit.
   */
  public long firstWatched() {
    if (oldest <= history.forgotten()) {
      return history.forgotten() + 1;
    }
    return history.end() - history.startOf(oldest) > limits.historyBytes() ? oldest + 1 : oldest;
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
    compact(within, history.end() - history.startOf(Math.max(newest, history.forgotten() + 1)));
  }

  /** Compacts the history before a revision, which must exist. That revision stays readable. */
  public void compact(long revision) {
    compact(revision, 0);
  }

  private void compact(long revision, long newBytes) {
    oldest = Math.max(oldest, revision);
    // Even if members kept different amounts of history, each can read from this revision on.
    oldestForAll = Math.max(oldestForAll, revision);
    discardUpTo(swept + DISCARDED_BYTES + 2 * newBytes);
  }

  /** Discards one slice of the surplus that no reader needs. Returns whether more may be left. */
  public boolean discardSlice() {
    long stop = swept + DISCARDED_BYTES;
    discardUpTo(stop);
    return swept >= stop;
  }

  private void discardUpTo(long stop) {
    long needed = firstNeeded();
    while (swept < stop && history.forgotten() + 1 < needed) {
      long next = history.forgotten() + 1;
      if (pins.need(next)) {
        if (needed - next <= SURPLUS_REVISIONS && surplusBytes() <= pins.limits().surplusBytes()) {
          return;
        }
        pins.releaseBefore(next + 1);
      }
      forgetOldest(stop);
    }
  }

  private long firstNeeded() {
    return Math.max(history.forgotten() + 1, Math.min(firstWatched(), captured));
  }

  /** Returns the size of the changes that can be discarded at any time. */
  public long surplusBytes() {
    return history.bytesBefore(firstNeeded());
  }

  /** Discards the whole surplus if the state is about to run out of memory. */
  void makeRoom(long stateBytes) {
    if (stateBytes > pins.limits().stateBytes() && surplusBytes() > 0) {
      long needed = firstNeeded();
      pins.releaseBefore(needed);
      forgetAll(needed - 1);
    }
  }

  /** Sets the readers for which a surplus is kept. */
  public void keepFor(HistoryPins readers) {
    pins = readers;
  }

  /**
   * Discards the oldest revision, or a part of it.
   *
   * @param stop the position in the history at which to pause
   */
  private void forgetOldest(long stop) {
    long end = history.startOf(history.forgotten() + 2);
    for (; swept < Math.min(end, stop); swept = history.after(swept)) {
      dropMarkOfDeletion(swept);
    }
    if (swept == end) {
      history.forgetOldest();
    }
  }

  private void dropMarkOfDeletion(long position) {
    if (history.isDeletion(position) && history.nextOf(position) == HistoryRecord.NONE) {
      records.remove(history.keyAt(position));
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

  /** Discards the changes up to a revision, even if a capture or a reader needs them. */
  void forgetAll(long newest) {
    while (history.forgotten() < newest) {
      forgetOldest(Long.MAX_VALUE);
    }
  }

  /** Keeps all changes that a snapshot of the current state holds, until {@link #unpin}. */
  public void pin() {
    captured = firstWatched();
  }

  public void unpin() {
    captured = NOT_CAPTURED;
  }
}
