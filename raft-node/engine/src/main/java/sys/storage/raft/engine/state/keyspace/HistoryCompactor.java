package sys.storage.raft.engine.state.keyspace;

import java.util.OptionalLong;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.state.keyspace.history.RetainedHistory;

/**
 * Tracks how far back the state can be read and watched, and compacts the history. Not thread-safe.
 *
 * <p>From {@link FeatureLevel#REPLICATED_SETTINGS} on, the log sets the history limits, so that a
 * command sees the same history on all members. Below that level, each member uses its own setting.
 *
 * <p>From {@link FeatureLevel#RETAINED_HISTORY} on, a {@link RetainedHistory} precedes the
 * revisions that the limits require. Still older changes are the surplus, which only running
 * readers see.
 */
public final class HistoryCompactor {

  /**
   * How much history one write discards at most, besides twice its own size. No write is therefore
   * slow, and discarding outpaces writing.
   */
  private static final int DISCARDED_BYTES = 1 << 10;

  /** How much history {@link #discardSlice} discards while writes wait. */
  private static final int SLICE_BYTES = 32 << 10;

  /** The most revisions that are kept only for pins. */
  private static final int SURPLUS_REVISIONS = 400_000;

  private static final long NOT_CAPTURED = Long.MAX_VALUE;

  private final History history;
  private final KeyRecordStore records;
  private final RetainedHistory retained;
  private HistoryLimits limits;
  private boolean agreed;
  private long required;
  private OptionalLong compacted;
  private long oldestForAll;
  private HistoryPins pins = new HistoryPins(HistoryPins.Limits.DEFAULTS);

  /** The first revision whose changes a {@code StateCapture} needs. */
  private long captured = NOT_CAPTURED;

  /**
   * The first revision that a capture writes. The changes before {@link #captured} give way to
   * data.
   */
  private long capturedRetained = NOT_CAPTURED;

  /** The position in the history up to which the tombstones of deletions have been removed. */
  private long swept;

  /**
   * The compaction state that a snapshot stores.
   *
   * @param oldest the oldest revision that the limits keep on this member
   * @param oldestForAll the oldest revision that a command may refer to. Every member can read it,
   *     even a member that kept less history than the others before the log set the limits
   * @param limits the history limits
   * @param agreed whether the limits come from the log
   * @param compacted the revision of the last compaction by a client; empty below {@link
   *     FeatureLevel#RETAINED_HISTORY}
   */
  public record Reach(
      long oldest,
      long oldestForAll,
      HistoryLimits limits,
      boolean agreed,
      OptionalLong compacted) {

    /** Returns the compaction state of a member whose log has not set the history limits yet. */
    public static Reach from(long oldest, HistoryLimits limits) {
      return new Reach(oldest, oldest, limits, false, OptionalLong.empty());
    }

    Reach skippedTo(long revision) {
      return new Reach(
          revision,
          revision,
          limits,
          agreed,
          compacted.isPresent() ? OptionalLong.of(revision) : compacted);
    }
  }

  HistoryCompactor(History history, KeyRecordStore records, Reach reach, RetainedHistory retained) {
    this.history = history;
    this.swept = history.startOf(history.forgotten() + 1);
    this.records = records;
    this.limits = reach.limits();
    this.agreed = reach.agreed();
    this.required = reach.oldest();
    this.oldestForAll = reach.oldestForAll();
    this.compacted = reach.compacted();
    this.retained = retained;
    retained.giveUpBefore(history.forgotten(), required);
  }

  public Reach reach() {
    return new Reach(required, oldestForAll, limits, agreed, compacted);
  }

  public RetainedHistory retained() {
    return retained;
  }

  /** The oldest revision that this member can read. */
  public long oldest() {
    return Math.clamp(retained.first(), Math.min(history.lastOmission(), required), required);
  }

  /** The revision up to which a client's compaction is refused. It is the same on all members. */
  public long compacted() {
    return compacted.orElse(oldestForAll);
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
    return Math.clamp(retained.first(), history.forgotten() + 1, firstRequired());
  }

  /** The first revision whose changes the history limits keep. */
  public long firstRequired() {
    if (required <= history.forgotten()) {
      return history.forgotten() + 1;
    }
    return required == history.lastOmission()
            || history.end() - history.startOf(required) > limits.historyBytes()
        ? required + 1
        : required;
  }

  /** Returns a hash of the fields that the log determines, or 0 until the log sets the limits. */
  long hash() {
    if (!agreed) {
      return 0;
    }
    long kept = ContentHash.mix(limits.historyRevisions() ^ ContentHash.mix(limits.historyBytes()));
    return ContentHash.mix(oldestForAll ^ kept) + ContentHash.mix(compacted.orElse(0));
  }

  /**
   * Compacts the history after a write.
   *
   * @param dataBytes the memory of the state without its history
   */
  void advance(long newest, long dataBytes) {
    retained.written(newest);
    applyLimits(newest, dataBytes);
    discardUpTo(swept + DISCARDED_BYTES + 2 * history.bytesFrom(newest));
  }

  private void applyLimits(long newest, long dataBytes) {
    // A member that has recorded the deletion arrives at the same revision, by its size.
    long within = Math.max(required, history.lastOmission());
    while (newest - within > limits.historyRevisions()
        || history.end() - history.startOf(within + 1) > limits.historyBytes()) {
      within++;
    }
    requireFrom(within);
    if (compacted.isPresent()) {
      retained.trim(required, dataBytes);
    }
  }

  /**
   * Lets the retained history age without a write. The log alone decides which revisions a command
   * may read, so those are not affected.
   *
   * @param nanos the current {@link System#nanoTime}
   */
  public void expire(long nanos) {
    if (compacted.isPresent()) {
      retained.expire(nanos, required);
    }
  }

  /** Compacts the history before a revision, which must exist. That revision stays readable. */
  public void compact(long revision) {
    requireFrom(revision);
    retained.giveUpBefore(revision, required);
    if (compacted.isPresent()) {
      compacted = OptionalLong.of(revision);
    }
    discardUpTo(swept + SLICE_BYTES);
  }

  private void requireFrom(long revision) {
    required = Math.max(required, revision);
    // Even if members kept different amounts of history, each can read from this revision on.
    oldestForAll = Math.max(oldestForAll, revision);
    if (compacted.isEmpty()) {
      retained.giveUpBefore(firstRequired(), required);
    }
  }

  /** Discards one slice of the surplus that no reader needs. Returns whether more may be left. */
  public boolean discardSlice() {
    long stop = swept + SLICE_BYTES;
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
    return Math.max(history.forgotten() + 1, Math.min(firstWatched(), capturedRetained));
  }

  private long firstIndispensable() {
    return Math.max(history.forgotten() + 1, Math.min(firstRequired(), captured));
  }

  /** Returns the history's memory without the changes that the limits or a capture require. */
  public long dispensableBytes() {
    return history.memoryBytes() - (history.end() - history.startOf(firstIndispensable()));
  }

  /** Returns the size of the dispensable changes that the retention keeps. */
  public long retainedBytes() {
    return Math.max(0, history.startOf(firstIndispensable()) - history.startOf(firstNeeded()));
  }

  /** Returns the size of the changes that can be discarded at any time. */
  public long surplusBytes() {
    return history.bytesBefore(firstNeeded());
  }

  /** Discards dispensable history, oldest first, while the state is about to run out of memory. */
  void makeRoom(long stateBytes) {
    long excess = stateBytes - pins.limits().stateBytes();
    if (excess <= 0) {
      return;
    }
    long target = history.memoryBytes() - excess;
    long kept = firstIndispensable();
    if (history.forgotten() + 1 == kept) {
      return;
    }
    while (history.memoryBytes() > target && history.forgotten() + 1 < kept) {
      forgetOldest(Long.MAX_VALUE);
    }
    pins.releaseBefore(history.forgotten() + 1);
    retained.giveUpBefore(history.forgotten() + 1, required);
  }

  /**
   * Returns the most bytes of changes that one more deletion of the next revision may record. With
   * a larger one, the revision exceeds the history limit, which compacts it at once. Any member may
   * therefore omit it.
   *
   * @param stateBytes the memory of the state with its history
   */
  long roomForDeletion(long next, long stateBytes) {
    long forReaders = pins.limits().surplusBytes() / 8 * 7 - history.bytesFrom(next);
    long free = pins.limits().stateBytes() - (stateBytes - dispensableBytes());
    // Counting the changes for past revisions takes up to a sixteenth more.
    return Math.max(
        limits.historyBytes() - history.bytesFrom(next), Math.min(forReaders, free / 17 * 16));
  }

  /** Whether each key that a change at or after this position has deleted still has a record. */
  boolean hasTombstonesFrom(long position) {
    return position >= swept;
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
  void setLimits(HistoryLimits named, int level, long newest, long dataBytes) {
    if (!agreed) {
      // Until now each member used its own limits, so the newest revision is the only one that
      // every member is certain to have.
      oldestForAll = newest;
      agreed = true;
    }
    if (compacted.isEmpty() && !Formerly.NO_RETAINED_HISTORY.holdsAt(level)) {
      compacted = OptionalLong.of(oldestForAll);
    }
    limits = named;
    applyLimits(newest, dataBytes);
  }

  /** Discards the changes up to a revision, even if a capture or a reader needs them. */
  void forgetAll(long newest) {
    while (history.forgotten() < newest) {
      forgetOldest(Long.MAX_VALUE);
    }
  }

  /**
   * Keeps the changes from a revision on for a snapshot of the current state, until {@link #unpin}.
   */
  public void pin(long first) {
    captured = firstRequired();
    capturedRetained = first;
  }

  public void unpin() {
    capturedRetained = NOT_CAPTURED;
    captured = NOT_CAPTURED;
  }
}
