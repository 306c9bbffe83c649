package sys.storage.raft.engine.state.standby.lineage;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.UUID;

/** The binary form of a UUID: 16 bytes, big endian. */
final class Uuids {

  private Uuids() {}

  static void write(UUID id, DataOutput out) throws IOException {
    out.writeLong(id.getMostSignificantBits());
    out.writeLong(id.getLeastSignificantBits());
  }

  static UUID read(DataInput in) throws IOException {
    return new UUID(in.readLong(), in.readLong());
  }
}
