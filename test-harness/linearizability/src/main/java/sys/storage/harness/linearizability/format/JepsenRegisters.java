package sys.storage.harness.linearizability.format;

import java.util.Optional;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.Register;

/**
 * The history of a Jepsen register test. The test has either one register, or many registers with
 * one key each, which Jepsen calls independent.
 *
 * @param byKey the history as key-value operations. Reads are gets, writes are puts, and a write of
 *     {@code nil} is a delete. A single register has the key {@value #ONE}
 * @param independent whether the operations have keys
 */
public record JepsenRegisters(History<KeyValue.Input, KeyValue.Output> byKey, boolean independent) {

  static final String ONE = "register";

  /**
   * Returns whether {@link #one} can represent this history. That requires that there are no keys,
   * and that {@code nil} is never written or expected by a compare-and-set.
   */
  public boolean isOne() {
    return !independent
        && byKey.operations().stream()
            .map(Operation::input)
            .allMatch(input ->
                switch (input) {
                  case KeyValue.Input.Get unused -> true;
                  case KeyValue.Input.Put unused -> true;
                  case KeyValue.Input.PutIf(var unusedKey, var expected, var unusedValue) ->
                      expected.isPresent();
                  case KeyValue.Input.Append unused -> false;
                  case KeyValue.Input.Delete unused -> false;
                  case KeyValue.Input.DeleteIf unused -> false;
                });
  }

  /** Returns a copy without the reads of {@code nil}, which Jepsen accepts in every state. */
  public JepsenRegisters withoutReadsOfNil() {
    return new JepsenRegisters(
        History.of(
            byKey.operations().stream()
                .filter(operation ->
                    !(operation.outcome()
                            instanceof
                            Outcome.Ok<KeyValue.Output>(KeyValue.Output.Value(var value)))
                        || value.isPresent())
                .toList()),
        independent);
  }

  /**
   * Returns the history of the single register.
   *
   * @throws FormatException if {@link #isOne} is false
   */
  public History<Register.Input, Register.Output> one() {
    if (!isOne()) {
      throw new FormatException(
          independent
              ? "the operations are of independent keys, not of one register"
              : "nil is written, which a register cannot hold again");
    }
    return History.of(byKey.operations().stream().map(JepsenRegisters::withoutKey).toList());
  }

  private static Operation<Register.Input, Register.Output> withoutKey(
      Operation<KeyValue.Input, KeyValue.Output> operation) {
    return new Operation<>(
        operation.id(),
        operation.client(),
        input(operation.input()),
        switch (operation.outcome()) {
          case Outcome.Ok<KeyValue.Output>(var output) -> new Outcome.Ok<>(output(output));
          case Outcome.Fail<KeyValue.Output>(String reason) -> new Outcome.Fail<>(reason);
          case Outcome.Info<KeyValue.Output>(String reason) -> new Outcome.Info<>(reason);
        },
        operation.callTime(),
        operation.returnTime(),
        operation.revision());
  }

  private static Register.Input input(KeyValue.Input input) {
    return switch (input) {
      case KeyValue.Input.Get unused -> new Register.Input.Read();
      case KeyValue.Input.Put(var unused, String value) -> new Register.Input.Write(value);
      case KeyValue.Input.PutIf(var unused, Optional<String> expected, String value) ->
          new Register.Input.CompareAndSet(expected.orElseThrow(), value);
      case KeyValue.Input.Append unused -> throw notOfARegister(input);
      case KeyValue.Input.Delete unused -> throw notOfARegister(input);
      case KeyValue.Input.DeleteIf unused -> throw notOfARegister(input);
    };
  }

  private static IllegalStateException notOfARegister(KeyValue.Input input) {
    return new IllegalStateException("no operation of a register: " + input);
  }

  private static Register.Output output(KeyValue.Output output) {
    return switch (output) {
      case KeyValue.Output.Value(var value) -> new Register.Output.Value(value);
      case KeyValue.Output.Done unused -> new Register.Output.Written();
      case KeyValue.Output.Applied(boolean applied) -> new Register.Output.Compared(applied);
    };
  }
}
