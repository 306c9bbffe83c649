package sys.storage.harness.testbed.history;

import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;

/**
 * Wraps an operation of the checker, and adds the queries that statistics and reports need.
 *
 * @param recorded the operation, with times in nanoseconds on the history's clock
 */
public record Operation(
    sys.storage.harness.linearizability.history.Operation<Input, Output> recorded) {

  /** How an operation ended for its client. */
  public sealed interface Outcome {

    /** The operation took effect between its call and its response. */
    record Ok() implements Outcome {}

    /** The store changed nothing, because the condition was false or there was no key to delete. */
    record NotApplied() implements Outcome {}

    /** The operation definitely had no effect. */
    record Failed() implements Outcome {}

    /** A write that may take effect at any time after its call, or never. */
    record Unknown() implements Outcome {}
  }

  public Outcome outcome() {
    if (recorded.isInfo()) {
      return new Outcome.Unknown();
    }
    return recorded
        .output()
        .<Outcome>map(output ->
            output instanceof Output.Applied(boolean applied) && !applied
                ? new Outcome.NotApplied()
                : new Outcome.Ok())
        .orElseGet(Outcome.Failed::new);
  }

  /** Returns the revision in the response, or 0 if there is none. */
  public long revision() {
    return recorded.revision().orElse(0);
  }

  /** Whether this is a put whose success was confirmed to the client. */
  public boolean acknowledgedPut() {
    return recorded.isOk() && recorded.input() instanceof Input.Put;
  }

  /** Whether this is a get that was answered. */
  public boolean answeredGet() {
    return recorded.isOk() && recorded.input() instanceof Input.Get;
  }
}
