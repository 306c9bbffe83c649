package sys.storage.raft.engine.admin.inspection;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.read.ReadableChanges;
import sys.storage.raft.engine.state.read.ReadableKeys;
import sys.storage.raft.etcd.api.ChangesRequest;
import sys.storage.raft.etcd.api.ChangesResponse;
import sys.storage.raft.etcd.api.KeyChange;
import sys.storage.raft.etcd.api.KeysRequest;
import sys.storage.raft.etcd.api.KeysResponse;

/** Reads keys and changes in the same way from a member's state and from a replayed archive. */
public final class Pages {
  private static final int PAGE_BYTES = 256 << 10;

  private Pages() {}

  static KeyRange range(ByteString prefix) {
    return key(prefix).map(KeyRange::withPrefix).orElse(KeyRange.ALL);
  }

  private static Optional<Key> key(ByteString bytes) {
    return bytes.isEmpty() ? Optional.empty() : Optional.of(Key.of(bytes.toByteArray()));
  }

  static ByteString bytes(Key key) {
    return UnsafeByteOperations.unsafeWrap(key.bytes());
  }

  private static ByteString value(KeyValue version) {
    return UnsafeByteOperations.unsafeWrap(version.value().bytes());
  }

  public static KeysResponse keys(ReadableKeys state, KeysRequest request) throws EtcdFailure {
    OptionalLong revision = OptionalLong.of(EtcdRevisions.fromEtcd(request.getRevision()));
    Keyspace.Slice slice =
        EtcdRangeReader.found(
            state.slice(
                range(request.getPrefix()), key(request.getAfter()), revision, Integer.MAX_VALUE));
    var page = KeysResponse.newBuilder();
    for (KeyValue version : slice.items()) {
      page.addKeysBuilder()
          .setKey(bytes(version.key()))
          .setValue(value(version))
          .setLease(version.lease())
          .setModRevision(EtcdRevisions.toEtcd(version.modRevision()));
    }
    slice.resumeAfter().map(Pages::bytes).ifPresent(page::setResumeAfter);
    return page.build();
  }

  /** Returns changes without times and users, which the history does not hold. */
  public static ChangesResponse.Builder changes(
      ReadableChanges state, ChangesRequest request, HistoryPins.Pin pin) throws EtcdFailure {
    var from =
        new ChangePosition(EtcdRevisions.fromEtcd(request.getRevision()), request.getOffset());
    if (!(state.changes(range(request.getPrefix()), from, PAGE_BYTES, request.getValues(), pin)
        instanceof ChangesResult.Events(List<ChangeEvent> events, ChangePosition next))) {
      throw new EtcdFailure(EtcdFailure.Reason.COMPACTED);
    }
    var page = ChangesResponse.newBuilder();
    for (ChangeEvent event : events) {
      KeyChange.Builder change =
          page.addChangesBuilder()
              .setRevision(EtcdRevisions.toEtcd(event.revision()))
              .setKey(bytes(event.key()))
              .setKind(KeyChange.Kind.DELETED);
      Optional<KeyValue> shown = event.before();
      if (event instanceof ChangeEvent.Written written) {
        change.setKind(
            written.keyValue().version() == 1 ? KeyChange.Kind.CREATED : KeyChange.Kind.UPDATED);
        change.setLease(written.keyValue().lease());
        shown = Optional.of(written.keyValue());
      }
      shown.filter(_ -> request.getValues()).map(Pages::value).ifPresent(change::setValue);
    }
    return page.setNext(
        request.toBuilder()
            .setRevision(EtcdRevisions.toEtcd(next.revision()))
            .setOffset(next.offset()));
  }
}
