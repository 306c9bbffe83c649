package sys.storage.harness.linearizability.verdict;

import java.util.List;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.search.SearchResult;

/**
 * Whether a history is linearizable.
 *
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 */
public sealed interface Verdict<I, O> {

  /**
   * Returns the orders that the system under test reported, and that are not linearizations; see
   * {@link Finding}.
   */
  List<Finding> findings();

  /** The history is linearizable. {@code parts} contains a valid order for each partition. */
  record Linearizable<I, O>(List<Part<I, O>> parts, List<Finding> findings)
      implements Verdict<I, O> {}

  /** The history is not linearizable. */
  record Violation<I, O>(
      Object partition,
      Counterexample<I, O> counterexample,
      Explanation<I, O> explanation,
      List<Finding> findings)
      implements Verdict<I, O> {}

  /**
   * The check stopped before it decided a partition, because of a limit or an interrupt. No
   * violation was found in any other partition.
   *
   * @param partition the first undecided partition
   */
  record Unknown<I, O>(
      Object partition,
      SearchResult.Reason reason,
      SearchResult.Progress progress,
      List<Finding> findings)
      implements Verdict<I, O> {}

  /** A partition, its linearization, and the method that found the linearization. */
  record Part<I, O>(Object partition, How how, List<Operation<I, O>> order) {}

  /** How an order was found. */
  enum How {
    /** The system under test reported the order of the writes. */
    WITNESS,
    /** The zone algorithm found the order. It needs a history whose writes are all distinct. */
    DISTINCT_VALUES,
    /** The queue algorithm found the order. It needs a queue whose elements are all distinct. */
    DISTINCT_ELEMENTS,
    SEARCH
  }

  /**
   * The order that the system under test reported for a partition is not a linearization. The
   * system's revisions are therefore wrong, even if another order is valid.
   */
  record Finding(Object partition, String fault) {}
}
