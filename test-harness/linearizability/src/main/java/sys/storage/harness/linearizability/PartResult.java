package sys.storage.harness.linearizability;

import java.util.List;
import java.util.Optional;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.search.SearchResult;
import sys.storage.harness.linearizability.verdict.Verdict;

/** The result of checking one partition. */
sealed interface PartResult<I, O> {

  Object partition();

  /** Why the order that the system under test reported is invalid, if it is. */
  Optional<String> fault();

  record Legal<I, O>(
      Object partition, Verdict.How how, List<Operation<I, O>> order, Optional<String> fault)
      implements PartResult<I, O> {}

  /**
   * The partition is not linearizable.
   *
   * @param operations operations of the partition that no linearizable history can contain
   * @param of the number of operations in the partition
   * @param returned how many of the first returns in {@code operations} are known to be
   *     linearizable
   */
  record Illegal<I, O>(
      Object partition,
      List<Operation<I, O>> operations,
      int returned,
      int of,
      Optional<String> fault)
      implements PartResult<I, O> {}

  record Undecided<I, O>(
      Object partition,
      SearchResult.Reason reason,
      SearchResult.Progress progress,
      Optional<String> fault)
      implements PartResult<I, O> {}
}
