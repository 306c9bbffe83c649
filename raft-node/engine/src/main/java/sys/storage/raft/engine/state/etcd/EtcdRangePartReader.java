package sys.storage.raft.engine.state.etcd;

import java.util.List;
import java.util.Optional;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.ReadableKeys;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;

/**
 * Reads a range for the etcd API in parts, all at one revision, without retaining any part.
 * Together, the parts equal the response that {@link EtcdRangeReader} gives to the same request.
 * Not thread-safe.
 *
 * <p>The revision is {@linkplain PinnedRevision pinned} until this reader is closed.
 */
public final class EtcdRangePartReader implements AutoCloseable {

  private final PinnedRevision source;
  private final RangeRequest request;
  private final KeyRange range;
  private final long newest;

  private final long limit;
  private Optional<Key> after = Optional.empty();
  private long found;
  private boolean ended;

  /**
   * Prepares to read a range.
   *
   * @param request must have no revision filter; see also {@link EtcdRangeOrder#isMisordered}
   */
  public EtcdRangePartReader(ReadableKeys state, RangeRequest request) throws EtcdFailure {

    this.request = request;
    this.range = EtcdRangeReader.range(request.getKey(), request.getRangeEnd());
    this.source = EtcdRangeReader.found(state.pin(EtcdRangeReader.revision(request)));
    this.newest = request.getRevision() > 0 ? state.revision() : source.revision();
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
      return last(part, source.count(range));
    }
    int most = (int) Math.min(limit - found, Integer.MAX_VALUE);
    Keyspace.Slice slice = source.read(range, after, most, EtcdRangeOrder.values(request));
    List<KeyValue> items = slice.items();
    if (EtcdRangeOrder.needsSorting(request)) {
      items = items.stream().sorted(EtcdRangeOrder.of(request)).toList();
    }
    for (KeyValue item : items) {
      part.addKvs(EtcdRangeReader.message(request.getKeysOnly() ? item.withoutValue() : item));
    }
    found += slice.items().size();
    after = slice.resumeAfter();
    if (after.isEmpty()) {
      return last(part, 0);
    }
    return found == limit ? last(part, source.count(range) - found) : part.build();
  }

  private RangeResponse last(RangeResponse.Builder part, long left) {
    ended = true;
    return part.setHeader(EtcdRangeReader.header(EtcdRevisions.toEtcd(newest)))
        .setMore(left > 0 && !request.getCountOnly())
        .setCount(found + left)
        .build();
  }

  @Override
  public void close() {
    source.close();
  }
}
