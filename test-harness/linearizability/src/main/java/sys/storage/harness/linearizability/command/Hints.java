package sys.storage.harness.linearizability.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.model.Footprint;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.verdict.Verdict;

/** Suggests options for cases where a wrong setting, not the store, may explain a violation. */
final class Hints {

  private Hints() {}

  /** Returns hints for the user, or an empty list if the counterexample suggests none. */
  static <I, O> List<String> of(
      Model<?, I, O> model,
      History<I, O> history,
      Verdict.Violation<I, O> violation,
      CheckArguments arguments) {
    Set<Object> written = new HashSet<>();
    for (Operation<I, O> operation : history.operations()) {
      switch (model.footprint(operation.input(), operation.output())) {
        case Footprint.Writes(Object value) -> written.add(value);
        case Footprint.Updates(var unused, Object value) -> written.add(value);
        case Footprint.Anything unused -> {
          return List.of();
        }
        case Footprint.Reads unused -> {}
        case Footprint.Observes unused -> {}
        case Footprint.OfQueue unused -> {}
      }
    }
    List<String> hints = new ArrayList<>();
    for (Operation<I, O> operation : violation.counterexample().operations()) {
      Optional<Object> seen =
          switch (model.footprint(operation.input(), operation.output())) {
            case Footprint.Reads(Object value) -> Optional.of(value);
            case Footprint.Updates(Object value, var unused) when operation.isOk() ->
                Optional.of(value);
            case Footprint.Updates unused -> Optional.empty();
            case Footprint.Writes unused -> Optional.empty();
            case Footprint.Observes unused -> Optional.empty();
            case Footprint.OfQueue unused -> Optional.empty();
            case Footprint.Anything unused -> Optional.empty();
          };
      seen.filter(value -> !written.contains(value))
          .flatMap(value -> of(value, arguments))
          .filter(hint -> !hints.contains(hint))
          .ifPresent(hints::add);
    }
    return hints;
  }

  private static Optional<String> of(Object neverWritten, CheckArguments arguments) {
    if (neverWritten instanceof Optional<?> value && value.isPresent()) {
      String text = Printable.text(value.get());
      return arguments.initial.isPresent()
          ? Optional.empty()
          : Optional.of(
              ("%s was read, but no operation writes it. If it is the initial value, pass"
                      + " --initial %s")
                  .formatted(text, text));
    }
    return arguments.format.startsWith("jepsen")
        ? Optional.of(
            "a read returned nil. Jepsen's own checker treats that as an unknown result; to do"
                + " the same, pass --read-nil anything")
        : Optional.empty();
  }
}
