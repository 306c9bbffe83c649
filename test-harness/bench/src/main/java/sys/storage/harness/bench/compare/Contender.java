package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.time.Duration;

/**
 * A store, combined with the load generator that accesses it.
 *
 * @param name the name of this combination
 */
public record Contender(String name, Store store, Generator generator) {

  /**
   * Writes or reads a 100-byte value repeatedly for the given time.
   *
   * @param clients the number of operations in flight
   */
  public Sample measure(Access access, int clients, Duration length)
      throws IOException, InterruptedException {
    return generator.run(this, access, clients, length);
  }
}
