package sys.storage.harness.linearizability.model;

import java.util.function.Supplier;

/**
 * The result of applying an operation to a state.
 *
 * @param <S> type of the states
 */
public sealed interface Step<S> {

  /** The operation is legal and results in this state, which may be unchanged. */
  record Next<S>(S state) implements Step<S> {}

  /**
   * The operation cannot have returned its output in this state.
   *
   * @param reason a human-readable explanation, which is computed only on demand
   */
  record Refused<S>(Supplier<String> reason) implements Step<S> {}

  static <S> Step<S> next(S state) {
    return new Next<>(state);
  }

  static <S> Step<S> refused(Supplier<String> reason) {
    return new Refused<>(reason);
  }
}
