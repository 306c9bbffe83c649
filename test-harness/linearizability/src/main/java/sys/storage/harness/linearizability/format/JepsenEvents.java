package sys.storage.harness.linearizability.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;

/**
 * Collects the events of a Jepsen test, from a text log or an EDN file. The events are interpreted
 * only at the end, because it takes the whole file to tell whether {@code [0 1]} is a key and a
 * value.
 */
final class JepsenEvents {

  /**
   * One event of the file.
   *
   * @param time the time in the file. If any event lacks one, all events are ordered as in the file
   * @param value the value as parsed by {@link Edn}
   * @param reason the reason for a failure or an unknown outcome; empty if none is given
   * @param failedCas the meaning of {@code :fail} if no reason is given
   */
  record Event(
      int line,
      OptionalLong time,
      String process,
      String type,
      String f,
      Object value,
      String reason,
      FailedCas failedCas) {}

  private record Call(String f, String key) {}

  private final List<Event> events = new ArrayList<>();

  /** Adds an event, unless it comes from a nemesis. */
  void add(Event event) {
    // Clients have numbers. Other processes have keywords as names.
    if (!event.process().startsWith(":")) {
      events.add(event);
    }
  }

  /**
   * Builds the history from the collected events.
   *
   * @throws FormatException if an event is invalid, or is inconsistent with other events
   */
  JepsenRegisters registers() {
    boolean independent = independent();
    HistoryBuilder<Input, Output> history = History.builder();
    Map<String, Call> open = new HashMap<>();
    forEach((event, time) -> add(history, open, event, time, independent));
    return new JepsenRegisters(FormatException.built(history), independent);
  }

  /** Passes on each event with its time, and locates an {@link IllegalArgumentException}. */
  void forEach(ObjLongConsumer<Event> visit) {
    boolean timed = events.stream().allMatch(event -> event.time().isPresent());
    long last = 0;
    for (Event event : events) {
      last = Math.max(last + 1, event.line());
      try {
        visit.accept(event, timed ? event.time().getAsLong() : last);
      } catch (IllegalArgumentException e) {
        throw FormatException.at(event.line(), e);
      }
    }
  }

  private static void add(
      HistoryBuilder<Input, Output> history,
      Map<String, Call> open,
      Event event,
      long time,
      boolean independent) {
    String process = event.process();
    if (event.type().equals(":invoke")) {
      String key = independent ? key(event) : JepsenRegisters.ONE;
      history.invoke(process, input(event, key, independent), time);
      open.put(process, new Call(event.f(), key));
      return;
    }
    Call call = open.remove(process);
    if (call != null && !call.f().equals(event.f())) {
      throw new IllegalArgumentException(
          "process %s ends %s, and has called %s".formatted(process, event.f(), call.f()));
    }
    switch (event.type()) {
      case ":ok" -> {
        if (call != null && independent && !call.key().equals(key(event))) {
          throw new IllegalArgumentException(
              "process %s asks key %s, and is answered of key %s"
                  .formatted(process, call.key(), key(event)));
        }
        history.ok(process, output(event, independent), time);
      }
      case ":fail" -> {
        if (event.f().equals(":cas")
            && event.reason().isEmpty()
            && event.failedCas() == FailedCas.UNEQUAL) {
          history.ok(process, new Output.Applied(false), time);
        } else {
          history.fail(process, event.reason().isEmpty() ? "failed" : event.reason(), time);
        }
      }
      case ":info" ->
          history.info(process, event.reason().isEmpty() ? "unknown" : event.reason(), time);
      default ->
          throw new IllegalArgumentException(
              "unknown type %s; there are :invoke, :ok, :fail, :info".formatted(event.type()));
    }
  }

  private static Input input(Event event, String key, boolean independent) {
    Object value = independent ? keyed(event).value() : event.value();
    return switch (event.f()) {
      case ":read" -> new Input.Get(key);
      case ":write" ->
          text(value).<Input>map(it -> new Input.Put(key, it)).orElse(new Input.Delete(key));
      case ":cas" -> {
        Edn.Tuple change =
            pair(value)
                .orElseThrow(
                    () -> new IllegalArgumentException("a :cas needs [OLD NEW], found " + value));
        Optional<String> expected = text(change.key());
        Optional<String> next = text(change.value());
        if (expected.isEmpty() && next.isEmpty()) {
          throw new IllegalArgumentException("a :cas from nil to nil is not supported");
        }
        yield next.isPresent()
            ? new Input.PutIf(key, expected, next.get())
            : new Input.DeleteIf(key, expected.orElseThrow());
      }
      default ->
          throw new IllegalArgumentException(
              "unknown operation %s; a register has :read, :write, :cas, and a lock needs --model lock"
                  .formatted(event.f()));
    };
  }

  private static Output output(Event event, boolean independent) {
    return switch (event.f()) {
      case ":read" -> new Output.Value(text(independent ? keyed(event).value() : event.value()));
      case ":cas" -> new Output.Applied(true);
      default -> new Output.Done();
    };
  }

  /** Returns whether the calls have keys, as in [KEY nil] (read) or [KEY [OLD NEW]] (cas). */
  private boolean independent() {
    Optional<Event> with = Optional.empty();
    Optional<Event> without = Optional.empty();
    for (Event event : events) {
      if (event.type().equals(":invoke")) {
        Optional<Boolean> named = namesKey(event);
        with = with.or(() -> named.filter(it -> it).map(unused -> event));
        without = without.or(() -> named.filter(it -> !it).map(unused -> event));
      }
    }
    if (with.isPresent() && without.isPresent()) {
      throw FormatException.at(
          without.get().line(),
          "the value %s has no key, and %s on line %d has one"
              .formatted(without.get().value(), with.get().value(), with.get().line()));
    }
    return with.isPresent();
  }

  /**
   * Returns whether a call has a key, or empty if that is ambiguous. For example, a write of [0 1]
   * may write 1 to key 0, or may write the pair itself.
   */
  private static Optional<Boolean> namesKey(Event event) {
    Optional<Edn.Tuple> pair = pair(event.value());
    if (event.value() instanceof Edn.Tuple) {
      return Optional.of(true);
    }
    if (pair.isEmpty() || event.f().equals(":read")) {
      return Optional.of(pair.isPresent());
    }
    if (!event.f().equals(":cas")) {
      return Optional.empty();
    }
    if (pair(pair.get().value()).isEmpty()) {
      return Optional.of(false);
    }
    return pair(pair.get().key()).isPresent() ? Optional.empty() : Optional.of(true);
  }

  private static String key(Event event) {
    return keyed(event).key().toString();
  }

  private static Edn.Tuple keyed(Event event) {
    return pair(event.value())
        .orElseThrow(() ->
            new IllegalArgumentException(
                "expected [KEY VALUE], as other calls have it, found " + event.value()));
  }

  private static Optional<Edn.Tuple> pair(Object value) {
    return switch (value) {
      case Edn.Tuple tuple -> Optional.of(tuple);
      case List<?> list when list.size() == 2 ->
          Optional.of(new Edn.Tuple(list.getFirst(), list.getLast()));
      default -> Optional.empty();
    };
  }

  private static Optional<String> text(Object value) {
    return Edn.NIL.equals(value) ? Optional.empty() : Optional.of(value.toString());
  }
}
