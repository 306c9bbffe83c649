package sys.storage.harness.simulation.shrink;

/**
 * How a scenario failed.
 *
 * @param kind the violated invariant, the fact that never held, or the exception; runs with equal
 *     kinds fail in the same way
 * @param step the 0-based index of the failing step
 * @param stepNanos when that step began
 * @param atNanos when the scenario failed
 * @param text a human-readable description
 */
public record Failure(String kind, int step, long stepNanos, long atNanos, String text) {

  /** The prefix of the kind of a failure in which an awaited fact never held. */
  public static final String NEVER = "never: ";
}
