package sys.storage.raft.engine.state.keyspace.history;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The log times at which revisions were written, to the second. A mark gives the time of one
 * revision. The revisions before the next mark followed within a second. Not thread-safe.
 */
public final class RevisionTimes {

  private static final long PRECISION_MILLIS = 1_000;
  private static final int MIN_CAPACITY = 16;

  private long[] revisions = new long[MIN_CAPACITY];
  private long[] millis = new long[MIN_CAPACITY];
  private int start;
  private int end;

  /** The {@link System#nanoTime} at which this process added the newest mark. */
  private long markedNanos;

  /** Notes the time of the newest revision. */
  public void add(long revision, long clockMillis) {
    if (start < end && clockMillis < millis[end - 1] + PRECISION_MILLIS) {
      return;
    }
    if (end == revisions.length) {
      int capacity = Math.max(MIN_CAPACITY, 2 * (end - start));
      revisions = Arrays.copyOfRange(revisions, start, start + capacity);
      millis = Arrays.copyOfRange(millis, start, start + capacity);
      end -= start;
      start = 0;
    }
    revisions[end] = revision;
    millis[end] = clockMillis;
    end++;
    markedNanos = System.nanoTime();
  }

  /** Drops the marks that describe only earlier revisions. */
  public void forgetBefore(long revision) {
    while (start + 1 < end && revisions[start + 1] <= revision) {
      start++;
    }
  }

  /** Returns the newest revision that is known to be written before a time, or 0. */
  public long writtenBefore(long clockMillis) {
    if (end - start < 2 || millis[start] + PRECISION_MILLIS > clockMillis) {
      return 0;
    }
    int found = Arrays.binarySearch(millis, start, end - 1, clockMillis - PRECISION_MILLIS);
    int following = found >= 0 ? found + 1 : -found - 1;
    return revisions[following] - 1;
  }

  /**
   * Estimates the log time at a {@link System#nanoTime}, for a member that gets no entries. The
   * estimate is too early if this process has taken the newest mark from a snapshot or an old
   * entry.
   */
  long clockAt(long nanos) {
    return start == end ? 0 : millis[end - 1] + TimeUnit.NANOSECONDS.toMillis(nanos - markedNanos);
  }

  /**
   * Returns the time of the oldest mark as a {@link System#nanoTime}. The result is too late if
   * this process has taken the newest mark from a snapshot or an old entry.
   */
  public OptionalLong oldestNanos() {
    return start == end
        ? OptionalLong.empty()
        : OptionalLong.of(
            markedNanos - TimeUnit.MILLISECONDS.toNanos(millis[end - 1] - millis[start]));
  }

  public RevisionTimes copy() {
    var copy = new RevisionTimes();
    copy.revisions = Arrays.copyOfRange(revisions, start, end);
    copy.millis = Arrays.copyOfRange(millis, start, end);
    copy.end = end - start;
    copy.markedNanos = markedNanos;
    return copy;
  }

  /** Writes the number of marks (4 bytes), and the revision and the time of each (8 each). */
  public void writeTo(DataOutputStream out) throws IOException {
    out.writeInt(end - start);
    for (int i = start; i < end; i++) {
      out.writeLong(revisions[i]);
      out.writeLong(millis[i]);
    }
  }

  public static RevisionTimes readFrom(DataInputStream in) throws IOException {
    var times = new RevisionTimes();
    for (int left = in.readInt(); left > 0; left--) {
      times.add(in.readLong(), in.readLong());
    }
    return times;
  }
}
