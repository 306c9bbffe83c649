package sys.storage.harness.linearizability.search;

import java.util.List;
import sys.storage.harness.linearizability.history.Operation;

/**
 * How a search ended.
 *
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 */
public sealed interface SearchResult<I, O> {

  Progress progress();

  /**
   * How far the search got.
   *
   * @param required the number of operations that got a response
   * @param placed the largest number of those operations that were placed at one time
   * @param returned the length, in returns, of the longest prefix known to be linearizable. This
   *     means only that the operations that returned up to that point can be ordered
   * @param configurations the number of configurations visited
   * @param bytes the size of the search tables
   * @param millis the elapsed wall-clock time
   */
  record Progress(
      int required, int placed, int returned, long configurations, long bytes, long millis) {}

  /**
   * An order that satisfies both the model and real time. It contains every operation that got a
   * response, and possibly some with an unknown outcome.
   */
  record Found<I, O>(List<Operation<I, O>> order, Progress progress)
      implements SearchResult<I, O> {}

  /**
   * No valid order exists.
   *
   * @param longest the longest legal prefix of an order that the search found; empty unless {@link
   *     Search#remembering} was called
   */
  record Exhausted<I, O>(List<Operation<I, O>> longest, Progress progress)
      implements SearchResult<I, O> {}

  /** The search reached a limit, or was interrupted or cancelled, before it had a result. */
  record Stopped<I, O>(Reason reason, Progress progress) implements SearchResult<I, O> {}

  /** Why a search stopped. */
  enum Reason {
    TIME,
    MEMORY,
    CONFIGURATIONS,
    INTERRUPTED,
    /** The caller cancelled the search, for example after a violation in another partition. */
    CANCELLED
  }
}
