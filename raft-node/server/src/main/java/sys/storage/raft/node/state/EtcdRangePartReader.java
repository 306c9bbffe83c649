package sys.storage.raft.node.state;

import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/**
 * Reads a range for the etcd API in parts, all at one revision, without retaining any part.
 * Together, the parts equal the response that {@link EtcdRangeReader} gives to the same request.
 * Not thread-safe.
 *
 * <p>The read fails if the revision is compacted before the last part has been read.
 */
public final class EtcdRangePartReader {

  private final KeyValueState state;
  private final RangeRequest request;
  private final KeyRange range;
  private final long newest;
  private final long revision;
  private final long limit;
  private Optional<Key> after = Optional.empty();
  private long found;
  private boolean ended;

  /**
   * Prepares to read a range.
   *
   * @param request must ask for ascending key order, and have no revision filter
   */
  public EtcdRangePartReader(KeyValueState state, RangeRequest request) throws EtcdFailure {
    this.state = state;
    this.request = request;
    this.range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd());
    this.newest = state.revision();
    this.revision =
        request.getRevision() > 0 ? request.getRevision() - EtcdRangeReader.FIRST_REVISION : newest;
    this.limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
  }

  /** Whether {@link #next} has returned the last part. */
  public boolean ended() {
    return ended;
  }

  /**
   * Returns the next part, which may have no keys. The last part carries the header and the total
   * key count.
   */
  public RangeResponse next() throws EtcdFailure {
    var part = RangeResponse.newBuilder();
    if (request.getCountOnly()) {
      return last(part, count());
    }
    int most = (int) Math.min(limit - found, Integer.MAX_VALUE);
    Keyspace.Slice slice =
        EtcdRangeReader.found(state.slice(range, after, OptionalLong.of(revision), most));
    for (KeyValue item : slice.items()) {
      part.addKvs(EtcdRangeReader.message(request.getKeysOnly() ? item.withoutValue() : item));
    }
    found += slice.items().size();
    after = slice.resumeAfter();
    if (after.isEmpty()) {
      return last(part, 0);
    }
    return found == limit ? last(part, count()) : part.build();
  }

  /** Counts the keys of the range that have not been read yet. */
  private long count() throws EtcdFailure {
    long keys = 0;
    do {
      Keyspace.Count counted = EtcdRangeReader.found(state.count(range, after, revision));
      keys += counted.keys();
      after = counted.resumeAfter();
    } while (after.isPresent());
    return keys;
  }

  private RangeResponse last(RangeResponse.Builder part, long left) {
    ended = true;
    return part.setHeader(EtcdRangeReader.header(newest + EtcdRangeReader.FIRST_REVISION))
        .setMore(left > 0 && !request.getCountOnly())
        .setCount(found + left)
        .build();
  }
}
