package sys.storage.raft.node.state.command;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A command of the etcd API or the {@code /kv} API, with its caller. The caller is encoded only
 * while authentication is enabled. The binary form is then: the version byte 3, {@link
 * Caller#since} (8 bytes), the user's name, and the unchanged command.
 *
 * @param command shares its bytes with the buffer that it was decoded from
 */
public record CommandWithCaller(Caller caller, ByteBuffer command) {

  private static final int VERSION = 3;
  private static final int EXPECTED_BYTES = 32;

  /** Adds a caller to an encoded command. */
  public static byte[] encode(Caller caller, byte[] command) {
    byte[] head =
        new ByteWriter(EXPECTED_BYTES)
            .octet(VERSION)
            .number(caller.since())
            .text(caller.user())
            .toBytes();
    byte[] bytes = Arrays.copyOf(head, head.length + command.length);
    System.arraycopy(command, 0, bytes, head.length, command.length);
    return bytes;
  }

  /**
   * Decodes a command. A command without a caller is anonymous.
   *
   * @throws IllegalArgumentException if the data is truncated
   */
  public static CommandWithCaller decode(ByteBuffer encoded) {
    if (!encoded.hasRemaining() || encoded.get(encoded.position()) != VERSION) {
      return new CommandWithCaller(Caller.ANONYMOUS, encoded);
    }
    ByteBuffer rest = encoded.slice();
    var in = new ByteReader(rest);
    var unused = in.octet();
    long since = in.number();
    return new CommandWithCaller(new Caller(in.text(), since), rest.slice());
  }
}
