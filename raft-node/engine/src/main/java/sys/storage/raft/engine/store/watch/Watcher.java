package sys.storage.raft.engine.store.watch;

import com.google.protobuf.ByteString;
import java.util.Optional;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest.FilterType;

/** One watch on a stream: its key range and filters, and its position in the history. */
final class Watcher {

  private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

  /** The etcd API's range end for a range without an upper bound. */
  private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

  /** The heap for the objects of a watch, besides its keys. */
  private static final int OBJECT_BYTES = 480;

  private final long id;
  private final Selection selection;
  private final long startRevision;
  private final boolean wantsProgress;
  private final boolean takesFragments;
  private final long oldest;

  /** The watch wants no event before this internal revision (the etcd revision minus one). */
  private long next;

  /**
   * Creates a watch.
   *
   * @param next the first revision to process
   * @param oldest the oldest revision that can be read when the watch is created
   */
  Watcher(long id, WatchCreateRequest request, long next, long oldest) throws EtcdFailure {
    this.id = id;
    this.startRevision = request.getStartRevision();
    this.wantsProgress = request.getProgressNotify();
    this.takesFragments = request.getFragment();
    this.next = next;
    this.oldest = oldest;
    this.selection =
        new Selection(
            EtcdRangeReader.range(key(request), request.getRangeEnd()),
            !request.getFiltersList().contains(FilterType.NOPUT),
            !request.getFiltersList().contains(FilterType.NODELETE),
            request.getPrevKv());
  }

  /** Returns the start key of a request. An empty key stands for the smallest possible key. */
  static ByteString key(WatchCreateRequest request) {
    return request.getKey().isEmpty() ? FIRST_KEY : request.getKey();
  }

  long id() {
    return id;
  }

  KeyRange range() {
    return selection.range();
  }

  /** Returns why the client may not read this watch's keys, or empty if it may. */
  Optional<String> refusalBy(WatchResponseSink client) {
    return client.refusal(
        ByteString.copyFrom(range().from().orElseThrow().bytes()),
        range().to().map(end -> ByteString.copyFrom(end.bytes())).orElse(NO_END));
  }

  /** Returns the heap that this watch takes. */
  int heapBytes() {
    return OBJECT_BYTES + length(range().from()) + length(range().to());
  }

  private static int length(Optional<Key> key) {
    return key.isPresent() ? key.get().bytes().length : 0;
  }

  long next() {
    return next;
  }

  void seenUpTo(long revision) {
    next = Math.max(next, revision + 1);
  }

  /** Whether the client requested periodic progress notifications. */
  boolean wantsProgress() {
    return wantsProgress;
  }

  /**
   * Whether the given revision is at or after the watch's start revision.
   *
   * @param revision an etcd revision, not an internal one
   */
  boolean hasBegun(long revision) {
    return startRevision <= revision;
  }

  boolean takesFragments() {
    return takesFragments;
  }

  /**
   * Whether this watch has not processed the given change yet. A watch can be ahead of the other
   * watches of its stream, for example if it starts at a future revision.
   */
  private boolean isNew(ChangeEvent change) {
    return change.revision() >= next;
  }

  /** Whether a change within the range must be sent. */
  boolean wants(ChangeEvent change) {
    return isNew(change) && selection.wants(change);
  }

  /** Returns what this watch wants of a revision. */
  Selection selection(long revision) {
    // As in etcd, the previous value is omitted if its revision has been compacted. Kubernetes
    // reacts to the missing value by listing its objects again.
    return revision > oldest ? selection : selection.withoutPrevious();
  }
}
