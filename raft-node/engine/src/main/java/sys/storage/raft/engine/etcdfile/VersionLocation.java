package sys.storage.raft.engine.etcdfile;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.ByteBuffer;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.offheap.ByteRing;

/**
 * Where an etcd database stores one version of a key.
 *
 * @param at the offset of etcd's message in the file
 * @param bytes the length of that message
 * @param valueBytes the length of the value in that message
 */
record VersionLocation(long at, long bytes, long valueBytes, boolean hasLease) {

  static final int BYTES = Long.BYTES + 2 * Integer.BYTES + 1;

  private static final int MAX_BUFFER_BYTES = 64 << 10;

  byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .putLong(at)
        .putInt((int) bytes)
        .putInt((int) valueBytes)
        .put((byte) (hasLease ? 1 : 0))
        .array();
  }

  static VersionLocation decode(ByteRing ring, long position) {
    return new VersionLocation(
        ring.number(position, Long.BYTES),
        ring.number(position + Long.BYTES, Integer.BYTES),
        ring.number(position + Long.BYTES + Integer.BYTES, Integer.BYTES),
        ring.number(position + BYTES - 1, 1) != 0);
  }

  byte[] readKey(BoltFile file) throws IOException {
    return MvccKeyRecord.read(file.stream(at, bytes)).key();
  }

  /** Reads the version, which must belong to the key and fit into this store. */
  KeyValue read(BoltFile file, byte[] key) throws IOException {
    try {
      int buffer = Math.clamp(bytes, Long.BYTES, MAX_BUFFER_BYTES);
      var found =
          sys.storage.raft.etcd.api.KeyValue.parseFrom(
              CodedInputStream.newInstance(file.stream(at, bytes), buffer));
      if (!found.getKey().equals(ByteString.copyFrom(key))
          || found.getValue().size() != valueBytes) {
        throw file.damaged(at, "the key at this position changed while the file was being read");
      }
      return new KeyValue(
          Key.of(key),
          Value.of(found.getValue().toByteArray()),
          EtcdRevisions.fromEtcd(found.getCreateRevision()),
          EtcdRevisions.fromEtcd(found.getModRevision()),
          found.getVersion(),
          found.getLease());
    } catch (InvalidProtocolBufferException malformed) {
      throw file.damaged(at, "a key-value record cannot be decoded");
    }
  }
}
