package sys.storage.raft.node.state.keyspace;

import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.command.Value;

/**
 * The stored record of a key: either its newest version, or a tombstone. A tombstone is kept as
 * long as the history holds the deletion.
 *
 * <p>Layout, with sizes in bytes: revision of the last change (8), position of that change in the
 * history (8). Unless the record is a tombstone, these follow: create revision (8), version (8),
 * lease (8), value.
 *
 * @param modRevision the revision of the last change
 * @param lastChange the position of the last change in the history. The history may already have
 *     discarded that change
 * @param live the newest version; empty for a tombstone
 */
record KeyRecord(long modRevision, long lastChange, Optional<KeyValue> live) {

  /** The size of a tombstone. Every other record is longer, and begins with the same fields. */
  static final int DELETED_BYTES = 16;

  byte[] encode() {
    if (live.isEmpty()) {
      return ByteBuffer.allocate(DELETED_BYTES).putLong(modRevision).putLong(lastChange).array();
    }
    byte[] value = live.get().value().bytes();
    return ByteBuffer.allocate(DELETED_BYTES + 24 + value.length)
        .putLong(modRevision)
        .putLong(lastChange)
        .putLong(live.get().createRevision())
        .putLong(live.get().version())
        .putLong(live.get().lease())
        .put(value)
        .array();
  }

  static KeyRecord decode(Key key, byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    long modRevision = in.getLong();
    long lastChange = in.getLong();
    if (!in.hasRemaining()) {
      return new KeyRecord(modRevision, lastChange, Optional.empty());
    }
    long createRevision = in.getLong();
    long version = in.getLong();
    long lease = in.getLong();
    byte[] value = new byte[in.remaining()];
    in.get(value);
    return new KeyRecord(
        modRevision,
        lastChange,
        Optional.of(
            new KeyValue(key, Value.of(value), createRevision, modRevision, version, lease)));
  }
}
