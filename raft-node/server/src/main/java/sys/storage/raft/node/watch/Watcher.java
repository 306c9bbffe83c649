package sys.storage.raft.node.watch;

import com.google.protobuf.ByteString;
import java.util.Optional;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest.FilterType;
import sys.storage.raft.node.state.ChangeEvent;
import sys.storage.raft.node.state.EtcdRangeReader;
import sys.storage.raft.node.state.KeyRange;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/** One watch on a stream: its key range and filters, and its position in the history. */
final class Watcher {

  private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

  private final long id;
  private final WatchCreateRequest request;
  private final KeyRange range;
  private final long oldest;

  /** The next revision to process, as an internal revision (the etcd revision minus one). */
  private long next;

  /**
   * Creates a watch.
   *
   * @param next the first revision to process
   * @param oldest the oldest revision that can be read when the watch is created
   */
  Watcher(long id, WatchCreateRequest request, long next, long oldest) throws EtcdFailure {
    this.id = id;
    this.request = request;
    this.next = next;
    this.oldest = oldest;
    this.range = EtcdRangeReader.range(key(request), request.getRangeEnd());
  }

  /** Returns the start key of a request. An empty key stands for the smallest possible key. */
  static ByteString key(WatchCreateRequest request) {
    return request.getKey().isEmpty() ? FIRST_KEY : request.getKey();
  }

  long id() {
    return id;
  }

  KeyRange range() {
    return range;
  }

  long next() {
    return next;
  }

  void seenUpTo(long revision) {
    next = Math.max(next, revision + 1);
  }

  /** Whether the client requested periodic progress notifications. */
  boolean wantsProgress() {
    return request.getProgressNotify();
  }

  /**
   * Whether the given revision is at or after the watch's start revision.
   *
   * @param revision an etcd revision, not an internal one
   */
  boolean hasBegun(long revision) {
    return request.getStartRevision() <= revision;
  }

  boolean takesFragments() {
    return request.getFragment();
  }

  /**
   * Whether this watch has not processed the given change yet. A watch can be ahead of the other
   * watches of its stream, for example if it starts at a future revision.
   */
  private boolean isNew(ChangeEvent change) {
    return change.revision() >= next;
  }

  /** Converts a change to an event for this watch, or returns empty if the watch skips it. */
  Optional<Event> event(ChangeEvent change) {
    boolean deletion = change instanceof ChangeEvent.Deleted;
    if (!isNew(change)
        || !range.contains(change.key())
        || request.getFiltersList().contains(deletion ? FilterType.NODELETE : FilterType.NOPUT)) {
      return Optional.empty();
    }
    var event = Event.newBuilder();
    switch (change) {
      case ChangeEvent.Written(KeyValue written, Optional<KeyValue> _) ->
          event.setKv(EtcdRangeReader.message(written));
      case ChangeEvent.Deleted(Key key, long revision, Optional<KeyValue> _) ->
          event
              .setType(Event.EventType.DELETE)
              .setKv(
                  sys.storage.raft.etcd.api.KeyValue.newBuilder()
                      .setKey(ByteString.copyFrom(key.bytes()))
                      .setModRevision(revision + EtcdRangeReader.FIRST_REVISION));
    }
    // As in etcd, the previous value is omitted if its revision has been compacted. Kubernetes
    // reacts to the missing value by listing its objects again.
    if (request.getPrevKv() && change.revision() > oldest) {
      change.before().map(EtcdRangeReader::message).ifPresent(event::setPrevKv);
    }
    return Optional.of(event.build());
  }
}
