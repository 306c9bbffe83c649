package sys.storage.harness.linearizability.verdict;

import java.util.List;
import sys.storage.harness.linearizability.history.Operation;

/**
 * Explains why a counterexample has no linearization.
 *
 * @param longest the longest legal prefix of an order
 * @param state a description of the state after that prefix
 * @param blocked the remaining operation that returned first, and that no order can place
 * @param candidates the operations that real time allows next, each with the reason why it fails
 */
public record Explanation<I, O>(
    List<Operation<I, O>> longest,
    String state,
    List<Operation<I, O>> blocked,
    List<Candidate<I, O>> candidates) {

  /**
   * An operation that real time allows next.
   *
   * @param reason why the operation is illegal or, if it is legal, that no order can continue from
   *     it
   */
  public record Candidate<I, O>(Operation<I, O> operation, boolean legal, String reason) {}
}
