package sys.storage.harness.linearizability.model;

import java.util.Collection;
import java.util.Optional;

/**
 * The sequential specification of a data type, as a state machine. States must be immutable, and
 * must implement {@code equals} and {@code hashCode}. All methods must be pure, and may be called
 * from several threads.
 *
 * @param <S> type of the states
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 */
public interface Model<S, I, O> {

  /** The only partition of a model that is not partitioned. */
  Object WHOLE = "whole";

  S initial();

  /**
   * Applies one operation to a state.
   *
   * @param output the response, or empty if it is unknown. An unknown response must lead to the
   *     same state as every known response that is legal in the given state
   */
  Step<S> step(S state, I input, Optional<O> output);

  /**
   * Returns the partition of the state that an input accesses, such as its key. Operations on
   * different partitions must not affect each other. A history is then linearizable exactly when
   * the history of each partition is (Herlihy and Wing, "Linearizability", theorem 1).
   */
  default Object partition(I input) {
    return WHOLE;
  }

  /**
   * Returns whether a state describes only one partition, such as the value of one key. The checker
   * partitions the histories of such a model even if the options disable partitioning.
   */
  default boolean stateIsOnePartition() {
    return false;
  }

  /**
   * Returns this model, specialized for a history that contains only these inputs. The result can
   * give stronger guarantees. For example, a value that is only appended to never gets shorter.
   */
  default Model<S, I, O> narrowedTo(Collection<I> inputs) {
    return this;
  }

  /** Returns what the model guarantees about this operation within its partition. */
  default Footprint footprint(I input, Optional<O> output) {
    return Footprint.anything();
  }

  /**
   * Returns whether an operation is illegal in this state and in every state reachable from it. The
   * search backtracks as soon as it sees such an operation ahead. A model whose state only grows,
   * such as an append-only log, can often detect this. Returning false is always correct.
   */
  default boolean lost(S state, I input, O output) {
    return false;
  }

  /**
   * Returns the only state in which a read-only operation is legal, or empty if there may be
   * several. The checker combines this with {@link #lost} to tell which of two reads came first.
   */
  default Optional<S> seenBy(I input, O output) {
    return Optional.empty();
  }

  /** Estimates the heap size of a state in bytes, for the search's memory limit. */
  default long bytes(S state) {
    return 64;
  }

  /** Describes a state for reports, such as {@code k=1}. */
  default String describe(S state) {
    return String.valueOf(state);
  }

  /** Describes an operation in one short line, such as {@code put k=1} or {@code get k -> 1}. */
  default String describe(I input, Optional<O> output) {
    return input + output.map(answer -> " -> " + answer).orElse(" -> ?");
  }
}
