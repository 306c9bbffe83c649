package sys.storage.raft.engine.state.keyspace.history;

import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.offheap.ByteRing;

/**
 * One change of one key, as stored in the history. A change holds the version that it replaced, not
 * the version that it wrote. The written version is held by the key's next change, or is the key's
 * newest version. Each value is therefore stored only once.
 *
 * <p>Layout, with sizes in bytes: total size (4), revision (8), position of the key's next change
 * (8), position of its previous change (8), flags (1), key length (2), key. If the change replaced
 * a version, that version follows: create revision (8), modification revision (8), version (8),
 * lease (8), value.
 *
 * @param previous the position of the key's previous change, or {@link #NONE}. The history may
 *     already have discarded that change
 * @param next the position of the key's next change, or {@link #NONE}
 * @param deletion whether the change deleted the key
 * @param before the version that was replaced
 */
public record HistoryRecord(
    long revision, long next, long previous, boolean deletion, Key key, Optional<KeyValue> before) {

  public static final long NONE = -1;

  static final int SIZE_BYTES = 4;
  static final int REVISION_AT = 4;
  static final int NEXT_AT = 12;
  static final int PREVIOUS_AT = 20;

  static final int FLAGS_AT = 28;
  static final int KEY_LENGTH_AT = 29;
  static final int FIXED_BYTES = 31;
  static final int VERSION_BYTES = 32;
  static final int DELETION = 1;
  static final int REPLACED = 2;

  void appendTo(ByteRing ring) {
    byte[] value = before.map(KeyValue::value).orElse(Value.EMPTY).bytes();
    int size = sizeWithoutValue(key, before.isPresent());
    int flags = (deletion ? DELETION : 0) | (before.isPresent() ? REPLACED : 0);
    ByteBuffer out =
        ByteBuffer.allocate(size)
            .putInt(size + value.length)
            .putLong(revision)
            .putLong(next)
            .putLong(previous)
            .put((byte) flags)
            .putShort((short) key.bytes().length)
            .put(key.bytes());
    before.ifPresent(version ->
        out.putLong(version.createRevision())
            .putLong(version.modRevision())
            .putLong(version.version())
            .putLong(version.lease()));
    ring.append(out.array(), size);
    ring.append(value, value.length);
  }

  private static int sizeWithoutValue(Key key, boolean replaced) {
    return FIXED_BYTES + key.bytes().length + (replaced ? VERSION_BYTES : 0);
  }

  static HistoryRecord read(ByteRing ring, long position, Key key) {
    long flags = ring.number(position + FLAGS_AT, 1);
    boolean replaced = (flags & REPLACED) != 0;
    var head = new byte[sizeWithoutValue(key, replaced)];
    ring.read(position, head, head.length);
    ByteBuffer in = ByteBuffer.wrap(head);
    Optional<KeyValue> before = Optional.empty();
    if (replaced) {
      var value = new byte[in.getInt() - head.length];
      ring.read(position + head.length, value, value.length);
      in.position(head.length - VERSION_BYTES);
      before =
          Optional.of(
              new KeyValue(
                  key, Value.of(value), in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }
    return new HistoryRecord(
        in.getLong(REVISION_AT),
        in.getLong(NEXT_AT),
        in.getLong(PREVIOUS_AT),
        (flags & DELETION) != 0,
        key,
        before);
  }
}
