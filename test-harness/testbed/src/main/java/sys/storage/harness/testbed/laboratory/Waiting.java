package sys.storage.harness.testbed.laboratory;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import sys.storage.harness.patience.Patience;

/** Waits for a started process to become healthy. */
public final class Waiting {

  private static final long INTERVAL_MILLIS = 50;
  private static final int SHOWN_LOG_LINES = 15;

  private Waiting() {}

  /**
   * Returns once the process is healthy.
   *
   * @param limit the timeout for an idle machine, which {@link Patience} extends on a busy one
   * @throws LaboratoryException if the process exits or the timeout expires; the message includes
   *     the last lines of the log
   */
  public static void until(
      String what, BackgroundProcess process, Duration limit, BooleanSupplier healthy) {
    Patience patience = Patience.of(limit);
    while (!healthy.getAsBoolean()) {
      if (!process.alive()) {
        throw new LaboratoryException(
            "the %s exited during start-up. Last lines of %s:\n%s"
                .formatted(what, process.log(), process.logTail(SHOWN_LOG_LINES)));
      }
      if (patience.isExhausted()) {
        throw new LaboratoryException(
            "the %s was not healthy within %s. Last lines of %s:\n%s"
                .formatted(what, patience, process.log(), process.logTail(SHOWN_LOG_LINES)));
      }
      try {
        Thread.sleep(INTERVAL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new LaboratoryException("interrupted while the " + what + " started", e);
      }
    }
  }
}
