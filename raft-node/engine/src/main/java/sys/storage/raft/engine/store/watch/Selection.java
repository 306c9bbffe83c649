package sys.storage.raft.engine.store.watch;

import com.google.protobuf.UnsafeByteOperations;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.etcd.api.Event;

/**
 * The events that a watch wants. Watches with equal selections get the same bytes.
 *
 * @param previous whether an event includes the version that it replaced
 */
record Selection(KeyRange range, boolean puts, boolean deletes, boolean previous) {

  static final Selection ALL = new Selection(KeyRange.ALL, true, true, true);

  /** Whether a change within the range passes the filters. */
  boolean wants(ChangeEvent change) {
    return change instanceof ChangeEvent.Deleted ? deletes : puts;
  }

  Selection withoutPrevious() {
    return new Selection(range, puts, deletes, false);
  }

  /** Converts a change to its event in the etcd API. */
  Event event(ChangeEvent change) {
    var event = Event.newBuilder();
    switch (change) {
      case ChangeEvent.Written(KeyValue written, Optional<KeyValue> _) ->
          event.setKv(EtcdRangeReader.message(written));
      case ChangeEvent.Deleted(Key key, long revision, Optional<KeyValue> _) ->
          event
              .setType(Event.EventType.DELETE)
              .setKv(
                  sys.storage.raft.etcd.api.KeyValue.newBuilder()
                      .setKey(UnsafeByteOperations.unsafeWrap(key.bytes()))
                      .setModRevision(EtcdRevisions.toEtcd(revision)));
    }
    if (previous) {
      change.before().map(EtcdRangeReader::message).ifPresent(event::setPrevKv);
    }
    return event.build();
  }
}
