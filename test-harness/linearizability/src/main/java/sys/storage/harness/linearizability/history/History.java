package sys.storage.harness.linearizability.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The operations of concurrent clients, in call order. A history may end at any point. Operations
 * that are still open at that point have the outcome {@link Outcome.Info}.
 *
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 * @param operations the operations, sorted by call time and then by ID
 */
public record History<I, O>(List<Operation<I, O>> operations) {

  /**
   * Sorts and validates the operations.
   *
   * @throws IllegalArgumentException if an ID occurs twice, a client has two operations open at
   *     once, or a client name is used again after an operation with an unknown outcome
   */
  public History {
    var sorted = new ArrayList<>(operations);
    sorted.sort(
        Comparator.comparingLong((Operation<I, O> operation) -> operation.callTime())
            .thenComparingLong(Operation::id));
    operations = List.copyOf(sorted);
    refuseOverlaps(operations);
  }

  public static <I, O> History<I, O> of(List<Operation<I, O>> operations) {
    return new History<>(operations);
  }

  /** Returns a builder that collects calls and responses as they happen. */
  public static <I, O> HistoryBuilder<I, O> builder() {
    return new HistoryBuilder<>();
  }

  public int size() {
    return operations.size();
  }

  private static <I, O> void refuseOverlaps(List<Operation<I, O>> sorted) {
    Set<Long> ids = new HashSet<>();
    Map<String, Operation<I, O>> last = new HashMap<>();
    for (Operation<I, O> operation : sorted) {
      if (!ids.add(operation.id())) {
        throw new IllegalArgumentException("operation %d occurs twice".formatted(operation.id()));
      }
      Operation<I, O> before = last.put(operation.client(), operation);
      if (before == null) {
        continue;
      }
      if (before.isInfo()) {
        throw new IllegalArgumentException(
            "client %s calls operation %d at %d although the outcome of its operation %d is unknown: it has to go on under a new name"
                .formatted(operation.client(), operation.id(), operation.callTime(), before.id()));
      }
      if (before.returnTime() > operation.callTime()) {
        throw new IllegalArgumentException(
            "client %s calls operation %d at %d while its operation %d is open until %d"
                .formatted(
                    operation.client(),
                    operation.id(),
                    operation.callTime(),
                    before.id(),
                    before.returnTime()));
      }
    }
  }
}
