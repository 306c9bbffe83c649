package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.time.Duration;

/** A load generator whose clients send each request as soon as the previous one is answered. */
interface Generator {

  /**
   * Generates load for {@code length}.
   *
   * @param clients the number of operations in flight
   * @throws sys.storage.harness.testbed.laboratory.LaboratoryException if the store has applied
   *     fewer writes than it has acknowledged
   */
  Sample run(Contender contender, Access access, int clients, Duration length)
      throws IOException, InterruptedException;
}
