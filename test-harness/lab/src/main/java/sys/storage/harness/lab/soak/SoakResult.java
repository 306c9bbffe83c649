package sys.storage.harness.lab.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.testbed.check.Verdict;
import sys.storage.harness.testbed.figures.Window;
import sys.storage.harness.testbed.history.Operation;

/**
 * The result of a run, before its history is checked.
 *
 * @param loaded the period under load; empty if the run was aborted before the end of that period
 * @param faults how often each kind of fault took effect
 * @param ineffective the faults that could not be injected, with the reasons
 * @param scalings the number of completed scaling steps
 * @param elections how much the term has increased
 * @param convergence whether all members have the same state; empty if that could not be read
 * @param watches whether the watches met etcd's guarantees; empty if the run was aborted earlier
 * @param failures the steps that failed or timed out
 */
public record SoakResult(
    SoakOptions options,
    List<Operation> operations,
    Optional<Window> loaded,
    Map<FaultKind, Integer> faults,
    List<String> ineffective,
    int scalings,
    long elections,
    Optional<Verdict> convergence,
    Optional<Verdict> watches,
    List<String> failures) {

  /** One scale-out and one scale-in. */
  private static final int LEAST_SCALINGS = 2;

  public SoakResult {
    operations = List.copyOf(operations);
    faults = Map.copyOf(faults);
    ineffective = List.copyOf(ineffective);
    failures = List.copyOf(failures);
  }

  long answered() {
    return operations.stream().filter(operation -> operation.recorded().isOk()).count();
  }

  /** Returns all reasons why the run fails regardless of the linearizability checker's verdict. */
  List<String> shortcomings() {
    var all = new ArrayList<>(failures);
    convergence.ifPresent(verdict -> all.addAll(verdict.violations()));
    watches.ifPresent(verdict -> all.addAll(verdict.violations()));
    if (answered() < options.leastOperations()) {
      all.add(
          "%,d operations were answered, the run needs %,d"
              .formatted(answered(), options.leastOperations()));
    }
    if (scalings < LEAST_SCALINGS) {
      all.add("%d scaling steps completed, the run needs %d".formatted(scalings, LEAST_SCALINGS));
    }
    Set<FaultKind> missing = options.missingFaults(faults.keySet());
    if (!missing.isEmpty()) {
      all.add("these faults were never injected: " + missing);
    }
    return all;
  }
}
