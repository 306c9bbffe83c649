package sys.storage.harness.patience;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds ports for processes that must be given a port in advance.
 *
 * <p>A port must stay free between the check and its use. The ports are therefore below the
 * ephemeral range of outgoing connections. Concurrent test processes use separate blocks of ports.
 * A process reserves a block by binding the UDP port with the block's first number. The system
 * releases that port when the process ends, even after kill -9.
 */
public final class FreePorts {

  private static final int FIRST = 20_000;
  private static final int COUNT = 10_000;
  private static final int BLOCK_SIZE = 50;

  private static final FreePorts OF_THIS_PROCESS = new FreePorts();

  /** Keeps the sockets reachable, because the garbage collector would close them. */
  private final Map<Integer, DatagramSocket> reservedBlocks = new HashMap<>();

  private int offset;

  FreePorts() {}

  /** Returns a port that is free on all addresses, and that no other caller is about to use. */
  public static int next() {
    return OF_THIS_PROCESS.find();
  }

  synchronized int find() {
    for (int tried = 0; tried < COUNT; tried++) {
      int port = FIRST + offset;
      offset = (offset + 1) % COUNT;
      if (reserve(port - port % BLOCK_SIZE) && isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "no port from %d to %d is free".formatted(FIRST, FIRST + COUNT - 1));
  }

  private boolean reserve(int block) {
    try {
      if (!reservedBlocks.containsKey(block)) {
        reservedBlocks.put(block, new DatagramSocket(block, InetAddress.getLoopbackAddress()));
      }
      return true;
    } catch (SocketException _) {
      return false;
    }
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
