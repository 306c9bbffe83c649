package sys.storage.harness.bench.compare;

/**
 * A single measured value.
 *
 * @param name what was measured
 * @param unit empty for a plain number
 */
public record Figure(String store, String name, String unit, double value) {

  /** Ends the name of a figure that gives the members' CPU time per write. Charts show these. */
  public static final String CPU_TIME = ", CPU time for each";
}
