package sys.storage.harness.simulation.shrink;

import java.time.Duration;

/**
 * Limits on the effort spent shrinking a run.
 *
 * @param runs the most candidates to run; this limit is exactly reproducible
 * @param time the CPU time limit, for long runs; time used by other processes does not count
 */
public record Budget(int runs, Duration time) {

  /** The default of {@code make simulate}. */
  public static final Budget USUAL = new Budget(1_500, Duration.ofSeconds(60));
}
