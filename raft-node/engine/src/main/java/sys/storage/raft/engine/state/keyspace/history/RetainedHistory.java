package sys.storage.raft.engine.state.keyspace.history;

import java.util.OptionalLong;

/**
 * Decides where the history begins that a member retains by its {@link HistoryRetention}. Not
 * thread-safe.
 */
public final class RetainedHistory {

  /** See {@link #holdUntil}. */
  public static final long INDEFINITELY = Long.MAX_VALUE;

  private final History history;
  private final HistoryRetention retention;
  private final RevisionTimes times;
  private long first;
  private long clockMillis;
  private long heldUntilMillis = Long.MIN_VALUE;

  /**
   * What a snapshot stores about the retained history, besides its changes.
   *
   * @param first see {@link RetainedHistory#first}
   * @param dataBytes the memory of the state without its history, from which a member learns how
   *     much history it has room to load; 0 if the snapshot has no retained changes
   */
  public record Saved(long first, long dataBytes, RevisionTimes times) {

    /** Describes a history without known times, which begins at a revision. */
    public static Saved from(long revision) {
      return new Saved(revision, 0, new RevisionTimes());
    }
  }

  /**
   * @param history may lack the oldest changes that were retained when {@code saved} was made
   */
  public RetainedHistory(History history, HistoryRetention retention, Saved saved) {
    this.history = history;
    this.retention = retention;
    this.times = saved.times();
    this.first = saved.first() < history.forgotten() ? history.forgotten() + 1 : saved.first();
  }

  /** The oldest revision that is retained. It never decreases. */
  public long first() {
    return first;
  }

  /** Sets the log time of the command that is executed next. */
  public void setClock(long millis) {
    clockMillis = millis;
  }

  /**
   * Lets no revision expire before this log time. The history still gives way when the memory is
   * short.
   */
  public void holdUntil(long millis) {
    heldUntilMillis = millis;
  }

  /** Notes that the current command has written a revision. */
  public void written(long revision) {
    // The times are on the heap, and a hold may last for weeks.
    if (heldUntilMillis != INDEFINITELY) {
      times.add(revision, clockMillis);
    }
  }

  /**
   * Gives up the revisions that are too old, or for which the member has no room.
   *
   * @param required the oldest revision that the history limits keep
   * @param dataBytes the memory of the state without its history
   */
  public void trim(long required, long dataBytes) {
    long from = firstUnexpired(clockMillis, required);
    giveUpBefore(
        history.firstWithin(retention.roomBeside(dataBytes), from, required + 1), required);
  }

  /**
   * Gives up the revisions that have become too old since the last write.
   *
   * @param nanos the current {@link System#nanoTime}
   * @param required the oldest revision that the history limits keep
   */
  public void expire(long nanos, long required) {
    giveUpBefore(firstUnexpired(times.clockAt(nanos), required), required);
  }

  private long firstUnexpired(long nowMillis, long required) {
    long unexpired =
        nowMillis < heldUntilMillis
            ? 0
            : times.writtenBefore(nowMillis - retention.time().toMillis());
    return Math.clamp(unexpired, first, required + 1);
  }

  /**
   * Gives up the revisions before the given one.
   *
   * @param required the oldest revision that the history limits keep
   */
  public void giveUpBefore(long revision, long required) {
    first = Math.max(first, revision);
    times.forgetBefore(Math.min(first, required));
  }

  /** The {@link System#nanoTime} at which the oldest readable revision was written, if known. */
  public OptionalLong oldestNanos() {
    return times.oldestNanos();
  }

  public Saved save(long dataBytes) {
    return new Saved(first, dataBytes, times.copy());
  }

  /** Returns the retained history of a cluster that has skipped to a revision. */
  public RetainedHistory skippedTo(long revision) {
    return new RetainedHistory(history, retention, Saved.from(revision));
  }
}
