package sys.storage.raft.engine.state.keyspace;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.offheap.OffHeapBlockStore;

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

  private static final int DELETED_BYTES = 16;
  private static final int VALUE_AT = 40;

  /** Returns the length of the key and its value, or 0 for a tombstone. */
  static int liveBytes(Key key, int encodedBytes) {
    return encodedBytes == DELETED_BYTES ? 0 : key.bytes().length + encodedBytes - VALUE_AT;
  }

  /**
   * Returns a buffer that holds the encoding up to its position.
   *
   * @param reusable is overwritten and returned if the encoding fits into it
   */
  ByteBuffer encode(ByteBuffer reusable) {
    if (live.isEmpty()) {
      return reusable.clear().putLong(modRevision).putLong(lastChange);
    }
    byte[] value = live.get().value().bytes();
    int size = VALUE_AT + value.length;
    return (size <= reusable.capacity() ? reusable.clear() : ByteBuffer.allocate(size))
        .putLong(modRevision)
        .putLong(lastChange)
        .putLong(live.get().createRevision())
        .putLong(live.get().version())
        .putLong(live.get().lease())
        .put(value);
  }

  /** Returns the position of a record's last change, unless that is older than a revision. */
  static OptionalLong lastChangeSince(long revision, OffHeapBlockStore blocks, int block) {
    ByteBuffer in = ByteBuffer.wrap(blocks.beginning(block, DELETED_BYTES));
    return in.getLong() >= revision ? OptionalLong.of(in.getLong()) : OptionalLong.empty();
  }

  static KeyRecord read(Key key, OffHeapBlockStore blocks, int block, Values values) {
    ByteBuffer in = ByteBuffer.wrap(blocks.beginning(block, VALUE_AT));
    long modRevision = in.getLong();
    long lastChange = in.getLong();
    if (!in.hasRemaining()) {
      return new KeyRecord(modRevision, lastChange, Optional.empty());
    }
    long createRevision = in.getLong();
    long version = in.getLong();
    long lease = in.getLong();
    Value value = values == Values.NEEDED ? Value.of(blocks.get(block, VALUE_AT)) : Value.EMPTY;
    return new KeyRecord(
        modRevision,
        lastChange,
        Optional.of(new KeyValue(key, value, createRevision, modRevision, version, lease)));
  }
}
