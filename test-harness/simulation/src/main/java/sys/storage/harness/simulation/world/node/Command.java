package sys.storage.harness.simulation.world.node;

import java.nio.ByteBuffer;

/** What the {@link RegisterMachine} executes. */
public sealed interface Command permits Write, LeaseCommand, SilenceCommand {

  /** Encodes the command as the payload of a log entry. */
  byte[] encode();

  /** Decodes a payload. Its length gives its type: lease commands are shorter than any write. */
  static Command decode(ByteBuffer payload) {
    if (SilenceCommand.isOne(payload)) {
      return SilenceCommand.decode(payload);
    }
    return payload.remaining() < Write.BYTES ? LeaseCommand.decode(payload) : Write.decode(payload);
  }
}
