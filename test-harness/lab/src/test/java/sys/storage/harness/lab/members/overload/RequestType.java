package sys.storage.harness.lab.members.overload;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One RPC or route over one protocol.
 *
 * @param weight how likely a crowd is to send it, compared with the other types
 */
record RequestType(String name, int weight, Sender sender) {

  /** The weight of a type that carries keys and values. */
  static final int HEAVY = 20;

  static final int LIGHT = 1;

  /** Draws the arguments of one request, sends it, and reads what comes back. */
  @FunctionalInterface
  interface Sender {
    List<Reply> send(Client client, DataSet data, Random random)
        throws IOException, InterruptedException;
  }

  /** Everything that a member serves to clients, in a fixed order. */
  static List<RequestType> all() {
    return Stream.concat(RpcTypes.all(), RouteTypes.all()).toList();
  }
}
