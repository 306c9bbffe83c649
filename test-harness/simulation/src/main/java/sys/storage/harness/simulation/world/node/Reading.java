package sys.storage.harness.simulation.world.node;

import java.nio.ByteBuffer;

/** The value that a register had at a log index. */
public record Reading(long value, long index) {

  byte[] encode() {
    return ByteBuffer.allocate(2 * Long.BYTES).putLong(value).putLong(index).array();
  }

  static Reading decode(byte[] reply) {
    var bytes = ByteBuffer.wrap(reply);
    return new Reading(bytes.getLong(), bytes.getLong());
  }
}
