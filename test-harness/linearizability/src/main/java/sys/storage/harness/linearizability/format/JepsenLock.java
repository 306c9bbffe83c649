package sys.storage.harness.linearizability.format;

import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.model.Lock;

/**
 * Interprets the events of a Jepsen lock test. As in Knossos' model of a mutex, the lock has no
 * owner, so any process may release it. A failed operation has no effect.
 */
final class JepsenLock {

  private static final String OWNER = "a process";

  private JepsenLock() {}

  static History<Lock.Input, Boolean> of(JepsenEvents events) {
    HistoryBuilder<Lock.Input, Boolean> history = History.builder();
    events.forEach((event, time) -> {
      Lock.Input input = input(event.f());
      switch (event.type()) {
        case ":invoke" -> history.invoke(event.process(), input, time);
        case ":ok" -> history.ok(event.process(), true, time);
        case ":fail" -> history.fail(event.process(), "failed", time);
        case ":info" -> history.info(event.process(), "unknown", time);
        default ->
            throw new IllegalArgumentException(
                "unknown type %s; there are :invoke, :ok, :fail, :info".formatted(event.type()));
      }
    });
    return FormatException.built(history);
  }

  private static Lock.Input input(String function) {
    return switch (function) {
      case ":acquire" -> new Lock.Input.Acquire(OWNER);
      case ":release" -> new Lock.Input.Release(OWNER);
      default ->
          throw new IllegalArgumentException(
              "unknown operation %s; a lock has :acquire, :release".formatted(function));
    };
  }
}
