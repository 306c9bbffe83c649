package sys.storage.harness.simulation.world.node;

import java.nio.ByteBuffer;

/** A lease command. As in etcd, it may be executed twice. */
public sealed interface LeaseCommand extends Command {

  /** The lease ID, chosen by the client. */
  long id();

  /** Creates a lease, unless one with this ID exists. */
  record Grant(long id, long seconds) implements LeaseCommand {}

  /** Attaches a key to a lease, so that the key is deleted with the lease. */
  record Attach(long id, int key) implements LeaseCommand {}

  /**
   * Deletes a lease and its keys.
   *
   * @param ranOut true if a leader revokes the lease as expired, false if the client revokes it
   */
  record Revoke(long id, boolean ranOut) implements LeaseCommand {}

  @Override
  default byte[] encode() {
    ByteBuffer payload = ByteBuffer.allocate(1 + 2 * Long.BYTES);
    switch (this) {
      case Grant(long id, long seconds) -> payload.put((byte) 'g').putLong(id).putLong(seconds);
      case Attach(long id, int key) -> payload.put((byte) 'a').putLong(id).putLong(key);
      case Revoke(long id, boolean ranOut) ->
          payload.put((byte) 'r').putLong(id).putLong(ranOut ? 1 : 0);
    }
    return payload.array();
  }

  /** The reply to a command. */
  static byte[] reply(boolean done) {
    return new byte[] {(byte) (done ? 1 : 0)};
  }

  /** Whether the reply says that the command took effect. */
  static boolean isDone(byte[] reply) {
    return reply[0] == 1;
  }

  static LeaseCommand decode(ByteBuffer payload) {
    byte kind = payload.get();
    long id = payload.getLong();
    long value = payload.getLong();
    return switch (kind) {
      case 'g' -> new Grant(id, value);
      case 'a' -> new Attach(id, (int) value);
      case 'r' -> new Revoke(id, value == 1);
      default -> throw new IllegalArgumentException("no command begins with " + kind);
    };
  }
}
