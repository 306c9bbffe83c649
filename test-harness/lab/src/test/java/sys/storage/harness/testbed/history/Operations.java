package sys.storage.harness.testbed.history;

import java.util.OptionalLong;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;

/** Makes operations for tests, each by a client of its own. */
public final class Operations {

  private Operations() {}

  /** A put of a value to the key {@code k}, acknowledged at a time. */
  public static Operation acknowledgedPut(long id, long endNanos) {
    return ok(id, new Input.Put("k", "v" + id), new Output.Done(), 0, endNanos, id);
  }

  public static Operation ok(
      long id, Input input, Output output, long startNanos, long endNanos, long revision) {
    return new Operation(
        new sys.storage.harness.linearizability.history.Operation<>(
            id,
            "client-" + id,
            input,
            new Outcome.Ok<>(output),
            startNanos,
            endNanos,
            OptionalLong.of(revision)));
  }

  /** An operation without an answer. */
  public static Operation ended(
      long id, Input input, Outcome<Output> outcome, long startNanos, long endNanos) {
    return new Operation(
        new sys.storage.harness.linearizability.history.Operation<>(
            id, "client-" + id, input, outcome, startNanos, endNanos));
  }
}
