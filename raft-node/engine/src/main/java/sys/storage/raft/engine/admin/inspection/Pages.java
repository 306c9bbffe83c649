package sys.storage.raft.engine.admin.inspection;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import sys.storage.raft.engine.state.auth.ReadableRanges;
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

  /** A reader that may see none of a prefix is refused, so that it does not take it for empty. */
  private static KeyRange range(ByteString prefix, ReadableRanges readable) throws EtcdFailure {
    KeyRange range = range(prefix);
    if (!readable.overlaps(range)) {
      throw new EtcdFailure(EtcdFailure.Reason.PERMISSION_DENIED);
    }
    return range;
  }

  /** Reads only where the caller may, because the key at which a page ends is shown too. */
  public static KeysResponse keys(ReadableKeys state, KeysRequest request, ReadableRanges readable)
      throws EtcdFailure {
    OptionalLong revision = OptionalLong.of(EtcdRevisions.fromEtcd(request.getRevision()));
    KeyRange range = range(request.getPrefix(), readable);
    Optional<Key> from =
        Stream.concat(range.from().stream(), key(request.getAfter()).map(Key::next).stream())
            .max(Comparator.naturalOrder());
    Optional<KeyRange> part = readable.firstPartOf(new KeyRange(from, range.to()));
    var page = KeysResponse.newBuilder();
    while (part.isPresent()) {
      Keyspace.Slice slice =
          EtcdRangeReader.found(
              state.slice(part.get(), Optional.empty(), revision, Integer.MAX_VALUE));
      for (KeyValue version : slice.items()) {
        page.addKeysBuilder()
            .setKey(bytes(version.key()))
            .setValue(value(version))
            .setLease(version.lease())
            .setModRevision(EtcdRevisions.toEtcd(version.modRevision()));
      }
      part =
          part.get()
              .to()
              .flatMap(end -> readable.firstPartOf(new KeyRange(Optional.of(end), range.to())));
      if (slice.resumeAfter().isPresent() || (part.isPresent() && !slice.items().isEmpty())) {
        Key last = slice.resumeAfter().orElseGet(() -> slice.items().getLast().key());
        return page.setResumeAfter(bytes(last)).build();
      }
    }
    return page.build();
  }

  /** Returns changes without times and users, which the history does not hold. */
  public static ChangesResponse.Builder changes(
      ReadableChanges state, ChangesRequest request, HistoryPins.Pin pin, ReadableRanges readable)
      throws EtcdFailure {
    var from =
        new ChangePosition(EtcdRevisions.fromEtcd(request.getRevision()), request.getOffset());
    if (!(state.changes(
            range(request.getPrefix(), readable), from, PAGE_BYTES, request.getValues(), pin)
        instanceof ChangesResult.Events(List<ChangeEvent> events, ChangePosition next))) {
      throw new EtcdFailure(EtcdFailure.Reason.COMPACTED);
    }
    var page = ChangesResponse.newBuilder();
    for (ChangeEvent event :
        Iterables.filter(events, it -> readable.overlaps(KeyRange.of(it.key())))) {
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
