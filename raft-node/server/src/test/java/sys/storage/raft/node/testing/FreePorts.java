package sys.storage.raft.node.testing;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for processes that must be told theirs. They are below those that systems give to outgoing
 * connections: one of these could take a port between the look and the use.
 */
public final class FreePorts {

  private static final int FIRST = 20_000;
  private static final int COUNT = 10_000;

  /** Processes that look at the same time begin at different places. */
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

  private FreePorts() {}

  /** Finds one that is free on all addresses, and was not given before. */
  public static int next() {
    for (int looked = 0; looked < COUNT; looked++) {
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
      try (var _ = new ServerSocket(port)) {
        return port;
      } catch (IOException _) {
        // Taken.
      }
    }
    throw new IllegalStateException(
        "no port from %d to %d is free".formatted(FIRST, FIRST + COUNT - 1));
  }
}
