package sys.storage.harness.linearizability.order;

import java.util.List;
import sys.storage.harness.linearizability.history.Operation;

/**
 * The result of a shortcut, which tries to decide one partition without a search.
 *
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 */
public sealed interface Proposal<I, O> {

  /** A linearization that {@link OrderCheck} has verified. */
  record Order<I, O>(List<Operation<I, O>> order) implements Proposal<I, O> {}

  /**
   * The partition has no linearization.
   *
   * @param conflict operations that cannot be ordered even on their own. No omitted operation saw
   *     their effects or was seen by them
   */
  record Conflict<I, O>(List<Operation<I, O>> conflict) implements Proposal<I, O> {}

  /** The proposed order is not a linearization, but another order may be. */
  record Refuted<I, O>(String reason) implements Proposal<I, O> {}

  /** The shortcut does not apply to this history, or cannot decide it. */
  record NotApplicable<I, O>() implements Proposal<I, O> {}
}
