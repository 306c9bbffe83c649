package sys.storage.raft.engine.etcdfile;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.io.InputStream;
import sys.storage.raft.etcd.api.KeyValue;

/**
 * etcd's record of one version of a key, without the value.
 *
 * @param key empty in the placeholder records that {@code etcdutl} writes
 * @param createRevision in etcd's numbering, where the first write has revision 2
 * @param modRevision in etcd's numbering
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record MvccKeyRecord(
    byte[] key, long createRevision, long modRevision, long version, long valueBytes, long lease) {

  private static final int BUFFER_BYTES = 512;

  /** Parses a {@link KeyValue} message, and skips its value, which may be of any size. */
  static MvccKeyRecord read(InputStream message) throws IOException {
    var in = CodedInputStream.newInstance(message, BUFFER_BYTES);
    byte[] key = new byte[0];
    long createRevision = 0;
    long modRevision = 0;
    long version = 0;
    long valueBytes = 0;
    long lease = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case KeyValue.KEY_FIELD_NUMBER -> key = in.readByteArray();
        case KeyValue.CREATE_REVISION_FIELD_NUMBER -> createRevision = in.readInt64();
        case KeyValue.MOD_REVISION_FIELD_NUMBER -> modRevision = in.readInt64();
        case KeyValue.VERSION_FIELD_NUMBER -> version = in.readInt64();
        case KeyValue.LEASE_FIELD_NUMBER -> lease = in.readInt64();
        case KeyValue.VALUE_FIELD_NUMBER -> {
          valueBytes = in.readUInt32();
          in.skipRawBytes((int) valueBytes);
        }
        default -> {
          var _ = in.skipField(tag);
        }
      }
    }
    return new MvccKeyRecord(key, createRevision, modRevision, version, valueBytes, lease);
  }
}
