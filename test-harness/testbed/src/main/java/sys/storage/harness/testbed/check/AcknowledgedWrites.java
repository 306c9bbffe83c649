package sys.storage.harness.testbed.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.testbed.check.FinalState.Versioned;
import sys.storage.harness.testbed.history.Operation;

/**
 * Checks that no acknowledged write was lost. The check assumes that values are unique, that the
 * history contains all writes to the store, and that every write has its own revision. Three
 * conditions together then rule out a loss:
 *
 * <ul>
 *   <li>No revision was acknowledged twice. The revision of a lost write would be assigned again.
 *   <li>Up to the final revision, there are no more unacknowledged revisions than writes of unknown
 *       outcome. So the store invented no write, and applied none twice.
 *   <li>Each key holds its last acknowledged write, or a later write of unknown outcome.
 * </ul>
 *
 * <p>This short check is deliberately independent of the linearizability checker, so that it
 * detects a loss even if the checker has a bug.
 */
public final class AcknowledgedWrites {

  private static final String CHECK = "every acknowledged write is there";

  private AcknowledgedWrites() {}

  private record Acknowledged(String client, Input.Put put, long revision) {
    @Override
    public String toString() {
      return "client %s was told that %s=%s is revision %d"
          .formatted(client, put.key(), put.value(), revision);
    }
  }

  /**
   * Checks a history against the final state.
   *
   * @param operations must include every write to the store, and all writes must be plain puts
   * @param state the state that was read after the last operation
   */
  public static Verdict check(List<Operation> operations, FinalState state) {
    var violations = new ArrayList<String>();
    Map<Long, Acknowledged> byRevision = new HashMap<>();
    Map<String, Acknowledged> lastOfKey = new TreeMap<>();
    Set<Input.Put> unknown = new HashSet<>();
    for (Operation operation : operations) {
      var recorded = operation.recorded();
      switch (recorded.input()) {
        case Input.Put put when recorded.isOk() -> {
          var write = new Acknowledged(recorded.client(), put, operation.revision());
          Acknowledged twin = byRevision.put(write.revision(), write);
          if (twin != null) {
            violations.add(
                "revision %d was acknowledged twice: %s and %s"
                    .formatted(write.revision(), twin, write));
          }
          lastOfKey.merge(put.key(), write, (a, b) -> a.revision() > b.revision() ? a : b);
        }
        case Input.Put put when recorded.isInfo() -> unknown.add(put);
        case Input.Put _, Input.Get _ -> {}
        case Input.Append _, Input.Delete _, Input.PutIf _, Input.DeleteIf _ ->
            throw new IllegalArgumentException(
                "operation %d is %s, but this check supports only put and get: use the linearizability checker"
                    .formatted(recorded.id(), recorded.input()));
      }
    }
    countRevisions(state.revision(), byRevision.size(), unknown.size(), violations);
    lastOfKey.values().forEach(last -> checkKey(last, unknown, state, violations));
    String finding =
        "%,d acknowledged writes on %,d keys, final revision %,d"
            .formatted(byRevision.size(), lastOfKey.size(), state.revision());
    return new Verdict(CHECK, finding, violations);
  }

  private static void countRevisions(
      long revision, int acknowledged, int unknown, List<String> violations) {
    long others = revision - acknowledged;
    if (others < 0) {
      violations.add(
          "%,d writes were acknowledged, but the store is at revision %,d"
              .formatted(acknowledged, revision));
    } else if (others > unknown) {
      violations.add(
          "%,d revisions match no write: the store is at %,d, %,d writes were acknowledged and %,d have an unknown outcome"
              .formatted(others - unknown, revision, acknowledged, unknown));
    }
  }

  private static void checkKey(
      Acknowledged last, Set<Input.Put> unknown, FinalState state, List<String> violations) {
    String key = last.put().key();
    Versioned found = state.entries().get(key);
    if (found == null) {
      violations.add("key %s is gone: %s".formatted(key, last));
    } else if (last.put().value().equals(found.value())) {
      if (found.revision() != last.revision()) {
        violations.add(
            "%s, but the store shows its value at revision %d".formatted(last, found.revision()));
      }
    } else if (found.revision() <= last.revision()
        || !unknown.contains(new Input.Put(key, found.value()))) {
      violations.add(
          "%s, but the key holds %s of revision %d"
              .formatted(last, found.value(), found.revision()));
    }
  }

  /** Counts the puts by outcome, for a report: acknowledged, refused or unknown. */
  public static Map<String, Long> outcomes(List<Operation> operations) {
    return operations.stream()
        .filter(operation -> operation.recorded().input() instanceof Input.Put)
        .collect(
            Collectors.groupingBy(
                put ->
                    switch (put.outcome()) {
                      case Operation.Outcome.Ok _, Operation.Outcome.NotApplied _ -> "acknowledged";
                      case Operation.Outcome.Failed _ -> "refused";
                      case Operation.Outcome.Unknown _ -> "unknown";
                    },
                TreeMap::new,
                Collectors.counting()));
  }
}
