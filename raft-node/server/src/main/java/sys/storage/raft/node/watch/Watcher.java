package sys.storage.raft.node.watch;

import com.google.protobuf.ByteString;
import java.util.Optional;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest.FilterType;
import sys.storage.raft.node.state.ChangeEvent;
import sys.storage.raft.node.state.EtcdRange;
import sys.storage.raft.node.state.KeyRange;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;

/** One watch of a stream: what it wants to see, and how far it has seen. */
final class Watcher {

  private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

  private final long id;
  private final WatchCreateRequest request;
  private final KeyRange range;
  private final long oldest;

  /** The next revision to look at, as the state counts. */
  private long next;

  /**
   * @param next the first revision to look at
   * @param oldest the oldest revision that can be read when the watch begins
   */
  Watcher(long id, WatchCreateRequest request, long next, long oldest) throws EtcdFailure {
    this.id = id;
    this.request = request;
    this.next = next;
    this.oldest = oldest;
    this.range = EtcdRange.range(key(request), request.getRangeEnd());
  }

  /** The first key that a request may mean. */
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

  /** Whether the client wants to hear now and then that nothing has happened. */
  boolean wantsProgress() {
    return request.getProgressNotify();
  }

  /**
   * @param revision as the protocol counts
   */
  boolean hasBegun(long revision) {
    return request.getStartRevision() <= revision;
  }

  boolean takesFragments() {
    return request.getFragment();
  }

  /** Whether it has not seen the change yet: it may have come further than its stream. */
  private boolean isNew(ChangeEvent change) {
    return change.revision() >= next;
  }

  /** The event as this watch sees it; empty when it does not. */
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
          event.setKv(EtcdRange.message(written));
      case ChangeEvent.Deleted(Key key, long revision, Optional<KeyValue> _) ->
          event
              .setType(Event.EventType.DELETE)
              .setKv(
                  sys.storage.raft.etcd.api.KeyValue.newBuilder()
                      .setKey(ByteString.copyFrom(key.bytes()))
                      .setModRevision(revision + EtcdRange.FIRST_REVISION));
    }
    // As in etcd, a compacted value is left out. Kubernetes then lists its objects again.
    if (request.getPrevKv() && change.revision() > oldest) {
      change.before().map(EtcdRange::message).ifPresent(event::setPrevKv);
    }
    return Optional.of(event.build());
  }
}
