package sys.storage.harness.simulation.invariant;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Handles invariant violations. A run in safe mode ends at the first violation. A run in an unsafe
 * mode exists to show violations, so it counts them and continues.
 */
public final class Findings {

  private final boolean goOn;
  private final SortedMap<String, Long> violated = new TreeMap<>();

  private Findings(boolean goOn) {
    this.goOn = goOn;
  }

  /** Findings that throw the first violation. */
  public static Findings fatal() {
    return new Findings(false);
  }

  /** Findings that count violations and let the run continue. */
  public static Findings noted() {
    return new Findings(true);
  }

  /** Runs a check and reports the violation that it throws, if any. */
  void look(Runnable check) {
    try {
      check.run();
    } catch (Violation violation) {
      report(violation);
    }
  }

  /** Throws the violation if violations are fatal, and counts it otherwise. */
  public void report(Violation violation) {
    if (!goOn) {
      throw violation;
    }
    violated.merge(violation.invariant(), 1L, Long::sum);
  }

  /** How often each invariant was violated, by name. */
  public SortedMap<String, Long> violated() {
    return Collections.unmodifiableSortedMap(violated);
  }
}
