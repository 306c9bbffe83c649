package sys.storage.raft.engine.state.keyspace.history;

import com.google.common.hash.Hashing;
import java.util.Arrays;
import java.util.function.LongConsumer;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;

/**
 * Links the changes of each key in a history that was loaded from a snapshot, and finds each key's
 * last change.
 *
 * <p>A long history has too many keys for a map on the heap. This hash table keeps only its buckets
 * there. It chains the last changes of a bucket through their field {@code next}, which a key's
 * last change does not need. The history is therefore usable only after {@link #takeRest}.
 */
public final class HistoryLinker {

  private static final int HISTORY_BYTES_PER_BUCKET = 128;
  private static final int MOST_BUCKETS = 1 << 20;

  private final History history;
  private final long[] buckets;

  /** Links a history whose changes were appended without links. */
  public HistoryLinker(History history) {
    this.history = history;
    long first = history.startOf(history.forgotten() + 1);
    buckets =
        new long[Math.clamp((history.end() - first) / HISTORY_BYTES_PER_BUCKET, 1, MOST_BUCKETS)];
    Arrays.fill(buckets, HistoryRecord.NONE);
    for (long position = first; position < history.end(); position = history.after(position)) {
      add(position);
    }
  }

  private void add(long position) {
    Key key = history.keyAt(position);
    int bucket = bucketOf(key);
    long previous = take(key, bucket);
    if (previous != HistoryRecord.NONE) {
      history.setNext(previous, position);
      history.setPrevious(position, previous);
    }
    history.setNext(position, buckets[bucket]);
    buckets[bucket] = position;
  }

  /**
   * Removes a live key, and returns the position of its last change or {@link HistoryRecord#NONE}.
   */
  public long take(KeyValue live) {
    return live.modRevision() <= history.forgotten()
        ? HistoryRecord.NONE
        : take(live.key(), bucketOf(live.key()));
  }

  private long take(Key key, int bucket) {
    long before = HistoryRecord.NONE;
    for (long position = buckets[bucket];
        position != HistoryRecord.NONE;
        position = history.nextOf(position)) {
      if (history.keyAt(position).equals(key)) {
        unchain(bucket, before, position);
        return position;
      }
      before = position;
    }
    return HistoryRecord.NONE;
  }

  /** Removes all remaining keys, and reports the position of each key's last change. */
  public void takeRest(LongConsumer lastChange) {
    for (int bucket = 0; bucket < buckets.length; bucket++) {
      while (buckets[bucket] != HistoryRecord.NONE) {
        long position = buckets[bucket];
        unchain(bucket, HistoryRecord.NONE, position);
        lastChange.accept(position);
      }
    }
  }

  private void unchain(int bucket, long before, long position) {
    if (before == HistoryRecord.NONE) {
      buckets[bucket] = history.nextOf(position);
    } else {
      history.setNext(before, history.nextOf(position));
    }
    history.setNext(position, HistoryRecord.NONE);
  }

  private int bucketOf(Key key) {
    return Math.floorMod(
        Hashing.farmHashFingerprint64().hashBytes(key.bytes()).asLong(), buckets.length);
  }
}
