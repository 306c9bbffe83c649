package sys.storage.harness.simulation.world.node;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.ByteBuffer;
import sys.storage.raft.etcd.api.LeaseSilenceRequest;

/** A leader's record of the leases that were not renewed since a change of leader. */
public record SilenceCommand(LeaseSilenceRequest news) implements Command {

  /** No other command begins with these bytes. */
  private static final long MAGIC = 0x73_69_6C_65_6E_63_65_21L;

  static boolean isOne(ByteBuffer payload) {
    return payload.getLong(payload.position()) == MAGIC;
  }

  @Override
  public byte[] encode() {
    return Bytes.concat(Longs.toByteArray(MAGIC), news.toByteArray());
  }

  static SilenceCommand decode(ByteBuffer payload) {
    try {
      return new SilenceCommand(
          LeaseSilenceRequest.parseFrom(payload.position(payload.position() + Long.BYTES)));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
