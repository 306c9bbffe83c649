package sys.storage.harness.linearizability.history;

/**
 * The result of an operation, as far as the client knows it.
 *
 * @param <O> type of the outputs
 */
public sealed interface Outcome<O> {

  /** The operation took effect exactly once, between its call and its return. */
  record Ok<O>(O output) implements Outcome<O> {}

  /** The operation had no effect and never will. */
  record Fail<O>(String reason) implements Outcome<O> {}

  /** The outcome is unknown. The operation may take effect at any time after its call, or never. */
  @SuppressWarnings("AvoidCommonTypeNames") // The name is Jepsen's, and is released.
  record Info<O>(String reason) implements Outcome<O> {}
}
