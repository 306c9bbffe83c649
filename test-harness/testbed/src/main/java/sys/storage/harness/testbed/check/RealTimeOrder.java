package sys.storage.harness.testbed.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import sys.storage.harness.linearizability.Checker;
import sys.storage.harness.linearizability.command.Story;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.verdict.Verdict.Linearizable;
import sys.storage.harness.linearizability.verdict.Verdict.Unknown;
import sys.storage.harness.linearizability.verdict.Verdict.Violation;
import sys.storage.harness.testbed.history.Operation;

/**
 * Checks that reads and revisions never go backwards. The linearizability checker checks the
 * operations of each key. This class adds two rules for revisions that the checker does not cover,
 * and requires unique values for that:
 *
 * <ul>
 *   <li>A put that starts after another put was acknowledged has a higher revision, even if the
 *       keys differ.
 *   <li>A read returns the same revision that the writer of the value received.
 * </ul>
 */
public final class RealTimeOrder {

  private static final String CHECK = "reads and revisions never went backwards";
  private static final KeyValue MODEL = new KeyValue();

  private RealTimeOrder() {}

  public static Verdict check(List<Operation> operations) {
    var violations = new ArrayList<String>();
    checkKeys(operations, violations);
    checkPuts(operations, violations);
    checkReads(operations, violations);
    long reads = operations.stream().filter(Operation::answeredGet).count();
    return new Verdict(
        CHECK, "%,d linearizable reads among the writes".formatted(reads), violations);
  }

  private static void checkKeys(List<Operation> operations, List<String> violations) {
    var history = History.of(operations.stream().map(Operation::recorded).toList());
    switch (new Checker<>(MODEL).check(history)) {
      case Linearizable<Input, Output>(_, var findings) ->
          findings.forEach(finding ->
              violations.add(
                  "key %s: the revision order is not a valid linearization: %s"
                      .formatted(finding.partition(), finding.fault())));
      case Violation<Input, Output> violation -> violations.add(Story.of(MODEL, violation).strip());
      case Unknown<Input, Output>(var key, var reason, var progress, _) ->
          violations.add(
              "key %s was not decided: stopped by %s after %s".formatted(key, reason, progress));
    }
  }

  private static void checkPuts(List<Operation> operations, List<String> violations) {
    // If two puts have the same revision, sort the later one first, so that they are reported too.
    List<Operation> byRevision =
        operations.stream()
            .filter(Operation::acknowledgedPut)
            .sorted(
                Comparator.comparingLong(Operation::revision)
                    .thenComparingLong(put -> -put.recorded().callTime()))
            .toList();
    if (byRevision.isEmpty()) {
      return;
    }
    Operation latest = byRevision.getFirst();
    for (Operation put : byRevision) {
      if (put.recorded().returnTime() < latest.recorded().callTime()) {
        violations.add(
            "%s started after %s had been acknowledged".formatted(text(latest), text(put)));
      }
      latest = put.recorded().callTime() > latest.recorded().callTime() ? put : latest;
    }
  }

  private static void checkReads(List<Operation> operations, List<String> violations) {
    Map<String, Operation> writers = new HashMap<>();
    for (Operation operation : operations) {
      if (operation.acknowledgedPut() && operation.recorded().input() instanceof Input.Put put) {
        Operation other = writers.put(put.value(), operation);
        if (other != null) {
          throw new IllegalArgumentException(
              "value %s was written twice, by %s and %s: this check needs unique values"
                  .formatted(put.value(), text(other), text(operation)));
        }
      }
    }
    for (Operation read : operations) {
      if (read.recorded().output().orElse(null) instanceof Output.Value(var value)) {
        value
            .map(writers::get)
            .filter(writer -> writer.revision() != read.revision())
            .ifPresent(writer ->
                violations.add(
                    "%s, but its writer was told revision %d"
                        .formatted(text(read), writer.revision())));
      }
    }
  }

  private static String text(Operation operation) {
    var recorded = operation.recorded();
    return "client %s's %s at revision %d"
        .formatted(
            recorded.client(),
            MODEL.describe(recorded.input(), recorded.output()),
            operation.revision());
  }
}
