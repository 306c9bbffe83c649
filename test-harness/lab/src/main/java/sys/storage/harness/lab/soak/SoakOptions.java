package sys.storage.harness.lab.soak;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import sys.storage.harness.testbed.load.LoadOptions;
import sys.storage.harness.testbed.load.Mix;

/**
 * The options of a soak run.
 *
 * @param duration the minimum time for which the load and the faults run
 * @param seed the seed for the faults and the scaling steps
 * @param clients the number of clients, 1 to 256
 * @param directory where the history and the report of a violation are written
 */
public record SoakOptions(Duration duration, long seed, int clients, Path directory) {

  /**
   * A run of at least this length must inject every kind of fault, and complete {@link
   * #FULL_OPERATIONS} operations.
   */
  public static final Duration FULL = Duration.ofMinutes(5);

  private static final long FULL_OPERATIONS = 100_000;

  /** A short run is not a measurement, so it only has to show that there was some load. */
  private static final long FEWEST_OPERATIONS = 1_000;

  /** Without a limit, a cluster that has stopped serving clients would keep the run going. */
  private static final Duration LONGEST_EXTENSION = Duration.ofMinutes(15);

  /**
   * Returns the load. It uses few keys, so that clients contend. Each key is replaced early enough
   * that its history stays easy to check.
   */
  LoadOptions load() {
    return new LoadOptions(
        clients, 24, 400, new Mix(20, 15, 10, 5), 24, Duration.ofSeconds(2), Duration.ZERO, true);
  }

  /** Returns the number of answered operations that the run needs in order to pass. */
  long leastOperations() {
    return full() ? FULL_OPERATIONS : FEWEST_OPERATIONS;
  }

  /** Returns the kinds of fault that the run still has to inject in order to pass. */
  Set<FaultKind> missingFaults(Set<FaultKind> injected) {
    Set<FaultKind> missing =
        full() ? EnumSet.allOf(FaultKind.class) : EnumSet.noneOf(FaultKind.class);
    missing.removeAll(injected);
    return missing;
  }

  /**
   * Returns whether the load and the faults should continue. A slow or busy machine needs more than
   * the duration for the operations and faults that a run requires.
   */
  boolean continues(Duration elapsed, long answered, Set<FaultKind> injected) {
    if (elapsed.compareTo(duration) < 0) {
      return true;
    }
    boolean enough = answered >= leastOperations() && missingFaults(injected).isEmpty();
    return !enough && elapsed.compareTo(duration.plus(LONGEST_EXTENSION)) < 0;
  }

  private boolean full() {
    return duration.compareTo(FULL) >= 0;
  }

  Path history() {
    return directory.resolve("soak.jsonl");
  }
}
