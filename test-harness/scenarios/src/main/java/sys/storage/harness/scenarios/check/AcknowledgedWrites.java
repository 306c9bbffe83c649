package sys.storage.harness.scenarios.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.scenarios.check.FinalState.Versioned;
import sys.storage.harness.scenarios.history.Operation;

/**
 * Is every acknowledged write there? Values are unique, all writes of the store are in the history,
 * and every write has a revision of its own; so three things together leave no room for a loss:
 *
 * <ul>
 *   <li>no revision was acknowledged twice: a lost write's revision would be given out again;
 *   <li>the revisions up to the final one that nobody acknowledged are no more than the writes of
 *       unknown outcome: nothing was written that nobody wrote, and nothing twice;
 *   <li>each key holds its last acknowledged write, or a later one of unknown outcome.
 * </ul>
 *
 * <p>Independent of the linearizability checker on purpose: a loss shows in these few lines even
 * where the checker has a fault.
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
   * @param operations all operations that ever wrote to the store: puts alone
   * @param state read after the last of them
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

  /** How many writes ended how, for a report: acknowledged, refused, unknown. */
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
