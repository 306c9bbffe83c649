package sys.storage.raft.engine.state.command;

import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;

/**
 * A command of the etcd API or the {@code /kv} API, with its caller. The caller is encoded only
 * while authentication is enabled. The binary form is then: the version byte 3, {@link
 * Caller#since} (8 bytes), the user's name, and the unchanged command.
 *
 * <p>From feature level 14 on, a command with a session is preceded by the version byte 5 and its
 * {@link Origin}.
 *
 * @param command shares its bytes with the buffer that it was decoded from
 */
public record CommandWithCaller(Caller caller, Origin origin, ByteBuffer command) {

  /**
   * What only the member that has received a command knows.
   *
   * @param address the client's address
   * @param mostSessions how many sessions fit into that member's heap
   */
  public record Origin(String address, int mostSessions) {
    public static final Origin UNKNOWN = new Origin("", Integer.MAX_VALUE);
  }

  private static final int VERSION = 3;
  private static final int WITH_ORIGIN = 5;
  private static final int EXPECTED_BYTES = 32;

  /** Adds a caller to an encoded command. */
  public static byte[] encode(Caller caller, byte[] command) {
    byte[] head =
        new ByteWriter(EXPECTED_BYTES)
            .octet(VERSION)
            .number(caller.since())
            .text(caller.user())
            .toBytes();
    return Bytes.concat(head, command);
  }

  /**
   * Adds the origin to a command with a session.
   *
   * @param command with its caller, if it has one
   */
  public static byte[] from(Origin origin, byte[] command) {
    return Bytes.concat(
        new ByteWriter(EXPECTED_BYTES)
            .octet(WITH_ORIGIN)
            .text(origin.address())
            .number(origin.mostSessions())
            .toBytes(),
        command);
  }

  /**
   * Decodes a command. A command without a caller is anonymous.
   *
   * @throws IllegalArgumentException if the data is truncated
   */
  public static CommandWithCaller decode(ByteBuffer encoded) {
    if (!startsWith(WITH_ORIGIN, encoded)) {
      return decode(Origin.UNKNOWN, encoded);
    }
    ByteBuffer rest = encoded.slice();
    var in = new ByteReader(rest);
    var _ = in.octet();
    var origin = new Origin(in.text(), Math.clamp(in.number(), 1, Integer.MAX_VALUE));
    return decode(origin, rest.slice());
  }

  private static boolean startsWith(int version, ByteBuffer encoded) {
    return encoded.hasRemaining() && encoded.get(encoded.position()) == version;
  }

  private static CommandWithCaller decode(Origin origin, ByteBuffer encoded) {
    if (!startsWith(VERSION, encoded)) {
      return new CommandWithCaller(Caller.ANONYMOUS, origin, encoded);
    }
    ByteBuffer rest = encoded.slice();
    var in = new ByteReader(rest);
    var _ = in.octet();
    long since = in.number();
    return new CommandWithCaller(new Caller(in.text(), since), origin, rest.slice());
  }
}
