package sys.storage.harness.testbed.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.testbed.history.Operation;
import sys.storage.harness.testbed.history.Operations;

/** Writes small histories by hand, in the order of the arguments: when, what, how it ended. */
final class Histories {

  private final List<Operation> operations = new ArrayList<>();

  Histories put(long start, long end, String key, String value, long revision) {
    return ok(start, end, new Input.Put(key, value), new Output.Done(), revision);
  }

  Histories unknownPut(long start, long end, String key, String value) {
    return put(start, end, key, value, new Outcome.Info<>("timeout"));
  }

  Histories refusedPut(long start, long end, String key, String value) {
    return put(start, end, key, value, new Outcome.Fail<>("no leader"));
  }

  Histories get(long start, long end, String key, String value, long revision) {
    return ok(start, end, new Input.Get(key), new Output.Value(Optional.of(value)), revision);
  }

  Histories getNothing(long start, long end, String key) {
    return ok(start, end, new Input.Get(key), new Output.Value(Optional.empty()), 0);
  }

  List<Operation> operations() {
    return operations;
  }

  private Histories ok(long start, long end, Input input, Output output, long revision) {
    operations.add(Operations.ok(operations.size() + 1L, input, output, start, end, revision));
    return this;
  }

  private Histories put(long start, long end, String key, String value, Outcome<Output> outcome) {
    var put = new Input.Put(key, value);
    operations.add(Operations.ended(operations.size() + 1L, put, outcome, start, end));
    return this;
  }
}
