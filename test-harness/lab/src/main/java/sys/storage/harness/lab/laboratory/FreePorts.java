package sys.storage.harness.lab.laboratory;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds ports for processes that must be given a port in advance. The ports are below the ephemeral
 * range, because an outgoing connection could take an ephemeral port between the check and the use.
 */
public final class FreePorts {

  private static final int FIRST = 20_000;
  private static final int COUNT = 10_000;

  /** Starts at a random offset, so that concurrent processes try different ports. */
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

  private FreePorts() {}

  /** Returns a port that is free on all addresses, and that was not returned before. */
  public static int next() {
    for (int looked = 0; looked < COUNT; looked++) {
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
      try (var _ = new ServerSocket(port)) {
        return port;
      } catch (IOException _) {
        // The port is in use.
      }
    }
    throw new IllegalStateException(
        "no port from %d to %d is free".formatted(FIRST, FIRST + COUNT - 1));
  }
}
