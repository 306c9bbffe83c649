package sys.storage.raft.engine.state.etcd;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.command.Formerly;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.quota.Amount;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;

/**
 * Adds up the bytes that the operations of one etcd command will return, before any of them runs,
 * and refuses the command if the total exceeds {@link #MAX_BYTES}.
 *
 * <p>The limit is needed because every member builds the command's response on its heap. A response
 * that does not fit would crash all members, and crash them again when they replay the log.
 */
final class EtcdCommandDataBudget {

  /**
   * The most bytes that one command may return. With {@link Formerly#LIMITED_DELETIONS}, deleted
   * data counts too.
   */
  static final int MAX_BYTES = 16 << 20;

  /**
   * Each returned key counts as at least this many bytes, because the Java objects for a tiny key
   * take more memory than the key itself.
   */
  static final int MIN_RETURNED_BYTES = 64;

  /** The least that a deleted key counts at the feature levels that count deletions. */
  static final int MIN_DELETED_BYTES = 32;

  private static final long ALL = Long.MAX_VALUE;

  private final Keyspace keyspace;
  private final int featureLevel;
  private final boolean countsAllReads;
  private final boolean countsResults;
  private final boolean estimates;

  /** The sizes of the keys that earlier operations of the command write. */
  private final NavigableMap<Key, Integer> written = new TreeMap<>();

  private final RangeSet<Key> deleted = TreeRangeSet.create();
  private long left = MAX_BYTES;

  /** The checks of a command, which add its operations to a budget and change nothing. */
  @FunctionalInterface
  interface Checks {
    void run(EtcdCommandDataBudget budget) throws EtcdFailure;
  }

  /**
   * Runs the checks of a command. Reading a long range only to measure it would double the time for
   * which the command blocks all others. The ranges are therefore first overestimated from
   * counters, and are read only if that estimate does not fit.
   */
  static void check(Keyspace keyspace, int featureLevel, Checks checks) throws EtcdFailure {
    try {
      checks.run(new EtcdCommandDataBudget(keyspace, featureLevel, true));
    } catch (EtcdFailure refused) {
      if (refused.reason() != Reason.TOO_MUCH_AT_ONCE) {
        throw refused;
      }
      checks.run(new EtcdCommandDataBudget(keyspace, featureLevel, false));
    }
  }

  private EtcdCommandDataBudget(Keyspace keyspace, int featureLevel, boolean estimates) {
    this.estimates = estimates;
    this.keyspace = keyspace;
    this.featureLevel = featureLevel;
    this.countsAllReads = !Formerly.SOME_READS_UNCOUNTED.holdsAt(featureLevel);
    this.countsResults = !Formerly.SCANS_COUNTED.holdsAt(featureLevel);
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
    KeyRange range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd(), featureLevel);
    if (request.getCountOnly()) {
      return;
    }
    long limit = request.getLimit() > 0 ? request.getLimit() : ALL;
    if (!countsAllReads) {
      addSlices(
          range, revision, request.getSortOrder() == RangeRequest.SortOrder.NONE ? limit : ALL);
      return;
    }
    boolean seesCommand = request.getRevision() <= 0;
    if (countsResults) {
      if (!addEstimate(range, revision, limit, MIN_RETURNED_BYTES)) {
        addResult(request, range, revision, new Result(request, limit));
      }
      if (seesCommand && !range.isEmpty()) {
        var own = new Result(request, limit);
        writtenIn(range).forEach(own::add);
        take(own.bytes());
      }
      return;
    }
    long loaded = EtcdRangeOrder.needsWholeRange(request) ? ALL : limit;
    addStored(range, revision, loaded, seesCommand, MIN_RETURNED_BYTES);
    if (seesCommand) {
      addWritten(range, loaded);
    }
  }

  void add(DeleteRangeRequest request) throws EtcdFailure {
    KeyRange range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd(), featureLevel);
    if (!countsAllReads) {
      addSlices(range, keyspace.revision(), ALL);
    } else if (!range.isEmpty()) {
      if (request.getPrevKv() || Formerly.LIMITED_DELETIONS.holdsAt(featureLevel)) {
        int unreturned = countsResults ? MIN_DELETED_BYTES : 0;
        addStored(
            range,
            keyspace.revision(),
            ALL,
            true,
            request.getPrevKv() ? MIN_RETURNED_BYTES : unreturned);
        addWritten(range, ALL);
      }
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
    if (addEstimate(range, at, limit, minBytes)) {
      return;
    }
    long items = 0;
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = keyspace.scan(range, after, at, Integer.MAX_VALUE);
      for (KeyValue item : slice.items()) {
        if (!(seesCommand && isReplaced(item)) && items++ < limit) {
          take(Math.max(item.bytes(), minBytes));
        }
      }
      after = slice.resumeAfter();
    } while (after.isPresent() && items < limit);
  }

  /** Returns false if the range must be read, or if reading it is as cheap. */
  private boolean addEstimate(KeyRange range, long at, long limit, int minBytes)
      throws EtcdFailure {
    if (!estimates || limit != ALL || at != keyspace.revision() || range.onlyKey().isPresent()) {
      return false;
    }
    Amount stored = keyspace.amount(range);
    take(stored.bytes() + stored.keys() * minBytes);
    return true;
  }

  private boolean isReplaced(KeyValue stored) {
    return written.containsKey(stored.key()) || deleted.contains(stored.key());
  }

  /** An upper bound on the size of the keys that a range returns. */
  private static final class Result {

    private final RangeRequest request;
    private final long limit;
    private long keys;
    private long total;
    private long largest;

    private Result(RangeRequest request, long limit) {
      this.request = request;
      this.limit = limit;
    }

    private void add(Key key, int withValue) {
      long size =
          Math.max(request.getKeysOnly() ? key.bytes().length : withValue, MIN_RETURNED_BYTES);
      keys++;
      total += size;
      largest = Math.max(largest, size);
    }

    /** Whether no later key can be returned. */
    private boolean isComplete() {
      return keys >= limit && !EtcdRangeOrder.needsSorting(request);
    }

    /** Which keys a sorted range returns is not known yet, so the largest one stands for all. */
    private long bytes() {
      return keys <= limit ? total : Math.min(total, limit * largest);
    }
  }

  private void addResult(RangeRequest request, KeyRange range, long at, Result stored)
      throws EtcdFailure {
    boolean seesCommand = request.getRevision() <= 0;
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice = keyspace.scan(range, after, at, Integer.MAX_VALUE);
      for (KeyValue item : slice.items()) {
        if (!stored.isComplete()
            && !(seesCommand && isReplaced(item))
            && EtcdRangeOrder.passes(request, item)) {
          stored.add(item.key(), item.bytes());
        }
      }
      after = slice.resumeAfter();
    } while (after.isPresent() && !stored.isComplete() && stored.bytes() <= left);
    take(stored.bytes());
  }

  private void addWritten(KeyRange range, long limit) throws EtcdFailure {
    if (!range.isEmpty()) {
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

  /**
   * Counts bytes for the feature levels with {@link Formerly#SOME_READS_UNCOUNTED}, which count
   * whole slices of the state as it was before the command. This method must not change, because
   * log entries from those levels must have the same effect when they are replayed.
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
