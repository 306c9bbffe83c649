package sys.storage.harness.simulation;

import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.script.Scenario;

/** A failed run, with the information needed to replay it. */
public final class SimulationFailure extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final long seed;
  private final long events;
  private final transient Scenario scenario;

  /**
   * @param events the number of events before the failure
   * @param scenario the run up to the failure; replaying it fails again
   */
  SimulationFailure(
      long seed,
      long atMillis,
      long events,
      String situation,
      Scenario scenario,
      RuntimeException cause) {
    super(
        "seed %d failed at %d ms: %s%nReplay: make simulate SEED=%d%n%s"
            .formatted(seed, atMillis, text(cause), seed, situation),
        cause);
    this.seed = seed;
    this.events = events;
    this.scenario = scenario;
  }

  private static String text(RuntimeException cause) {
    return cause instanceof Violation ? String.valueOf(cause.getMessage()) : cause.toString();
  }

  public long seed() {
    return seed;
  }

  /** The number of events before the failure. */
  public long events() {
    return events;
  }

  /** The run up to the failure. Replaying it fails again. */
  public Scenario scenario() {
    return scenario;
  }
}
