package sys.storage.raft.node.state;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/**
 * Adds up the bytes that the operations of one etcd command will read or delete, before any of them
 * runs, and refuses the command if the total exceeds {@link #MAX_BYTES}.
 *
 * <p>The limit is needed because every member builds the command's response on its heap. A response
 * that does not fit would crash all members, and crash them again when they replay the log.
 */
final class EtcdCommandDataBudget {

  /**
   * From this feature level on, all reads count toward the limit, including reads of the command's
   * own writes and of the previous value in a put.
   */
  static final int LEVEL = 8;

  /**
   * The most bytes that one command may read or delete. Besides protecting the heap, this limits
   * how long the command blocks all other commands, and how much deleted data it adds to the
   * history.
   */
  static final int MAX_BYTES = 16 << 20;

  /**
   * Each returned key counts as at least this many bytes, because the Java objects for a tiny key
   * take more memory than the key itself.
   */
  private static final int MIN_RETURNED_BYTES = 64;

  private static final long ALL = Long.MAX_VALUE;

  private final Keyspace keyspace;
  private final boolean countsAllReads;

  /** The sizes of the keys that earlier operations of the command write. */
  private final NavigableMap<Key, Integer> written = new TreeMap<>();

  private final RangeSet<Key> deleted = TreeRangeSet.create();
  private long left = MAX_BYTES;

  EtcdCommandDataBudget(Keyspace keyspace, int featureLevel) {
    this.keyspace = keyspace;
    this.countsAllReads = featureLevel >= LEVEL;
  }

  void add(PutRequest put) throws EtcdFailure {
    if (!countsAllReads) {
      return;
    }
    Key key = Key.of(put.getKey().toByteArray());
    int previous =
        put.getPrevKv() || put.getIgnoreValue()
            ? keyspace.get(key).map(KeyValue::bytes).orElse(0)
            : 0;
    take(previous);
    written.put(key, put.getIgnoreValue() ? previous : key.bytes().length + put.getValue().size());
  }

  /**
   * @param revision the revision that the request reads
   */
  void add(RangeRequest request, long revision) throws EtcdFailure {
    KeyRange range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd());
    if (request.getCountOnly()) {
      return;
    }
    long limit = request.getLimit() > 0 ? request.getLimit() : ALL;
    if (!countsAllReads) {
      addSlices(
          range, revision, request.getSortOrder() == RangeRequest.SortOrder.NONE ? limit : ALL);
      return;
    }
    long loaded = EtcdRangeReader.loadsWholeRange(request) ? ALL : limit;
    boolean seesCommand = request.getRevision() <= 0;
    addStored(range, revision, loaded, seesCommand, MIN_RETURNED_BYTES);
    if (seesCommand) {
      addWritten(range, loaded);
    }
  }

  void add(DeleteRangeRequest request) throws EtcdFailure {
    KeyRange range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd());
    if (!countsAllReads) {
      addSlices(range, keyspace.revision(), ALL);
    } else if (!isEmpty(range)) {
      addStored(
          range, keyspace.revision(), ALL, true, request.getPrevKv() ? MIN_RETURNED_BYTES : 0);
      addWritten(range, ALL);
      writtenIn(range).clear();
      Key from = range.from().orElseThrow();
      deleted.add(range.to().map(to -> Range.closedOpen(from, to)).orElse(Range.atLeast(from)));
    }
  }

  /**
   * @param seesCommand whether to skip the keys that earlier operations overwrite or delete
   */
  private void addStored(KeyRange range, long at, long limit, boolean seesCommand, int minBytes)
      throws EtcdFailure {
    long items = 0;
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = keyspace.scan(range, after, at, Integer.MAX_VALUE);
      for (KeyValue item : slice.items()) {
        boolean gone =
            seesCommand && (written.containsKey(item.key()) || deleted.contains(item.key()));
        if (!gone && items++ < limit) {
          take(Math.max(item.bytes(), minBytes));
        }
      }
      after = slice.resumeAfter();
    } while (after.isPresent() && items < limit);
  }

  private void addWritten(KeyRange range, long limit) throws EtcdFailure {
    if (!isEmpty(range)) {
      take(
          writtenIn(range).values().stream()
              .limit(limit)
              .mapToLong(bytes -> Math.max(bytes, MIN_RETURNED_BYTES))
              .sum());
    }
  }

  private SortedMap<Key, Integer> writtenIn(KeyRange range) {
    Key from = range.from().orElseThrow();
    return range.to().map(to -> written.subMap(from, to)).orElseGet(() -> written.tailMap(from));
  }

  private static boolean isEmpty(KeyRange range) {
    return !range.endsBehind(range.from().orElseThrow());
  }

  /**
   * Counts bytes for the feature levels below {@link #LEVEL}, which count whole slices of the state
   * as it was before the command. This method must not change, because log entries from those
   * levels must have the same effect when they are replayed.
   */
  private void addSlices(KeyRange range, long at, long limit) throws EtcdFailure {
    long items = 0;
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = keyspace.scan(range, after, at, Integer.MAX_VALUE);
      for (KeyValue item : slice.items()) {
        take(item.bytes());
        items++;
      }
      after = slice.resumeAfter();
    } while (after.isPresent() && items < limit);
  }

  private void take(long bytes) throws EtcdFailure {
    left -= bytes;
    if (left < 0) {
      throw new EtcdFailure(Reason.TOO_MUCH_AT_ONCE);
    }
  }
}
