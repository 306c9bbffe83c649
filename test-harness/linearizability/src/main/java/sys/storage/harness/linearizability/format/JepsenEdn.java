package sys.storage.harness.linearizability.format;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.model.Lock;
import sys.storage.harness.linearizability.model.Register.Input;
import sys.storage.harness.linearizability.model.Register.Output;

/**
 * Parses Jepsen's {@code history.edn}. Each event is a map, such as {@code {:process 0, :type
 * :invoke, :f :cas, :value [1 2], :time 17, :index 3}}. The maps may be at the top level or inside
 * one vector. In a test with independent keys, the value is a pair, such as {@code [KEY [1 2]]}.
 *
 * <p>If any event lacks {@code :time}, all events are ordered as in the file. {@code :fail} means
 * that the operation had no effect, unless {@link FailedCas#UNEQUAL} applies to it.
 */
public final class JepsenEdn {

  private JepsenEdn() {}

  /**
   * Parses the history of a single register.
   *
   * @throws FormatException if an event is invalid, is inconsistent with other events, or has a key
   */
  public static History<Input, Output> read(String file) {
    return registers(file, FailedCas.NO_EFFECT).one();
  }

  /**
   * Parses the history of one or more registers.
   *
   * @throws FormatException if an event is invalid, or is inconsistent with other events
   */
  public static JepsenRegisters registers(String file, FailedCas failedCas) {
    return events(file, failedCas).registers();
  }

  /**
   * Parses the history of one lock.
   *
   * @throws FormatException if an event is invalid, or is inconsistent with other events
   */
  public static History<Lock.Input, Boolean> lock(String file) {
    return JepsenLock.of(events(file, FailedCas.NO_EFFECT));
  }

  private static JepsenEvents events(String file, FailedCas failedCas) {
    var events = new JepsenEvents();
    Edn.each(
        file,
        (line, event) ->
            events.add(
                new JepsenEvents.Event(
                    line,
                    time(event),
                    text(event, ":process"),
                    text(event, ":type"),
                    text(event, ":f"),
                    event.get(":value") == null ? Edn.NIL : event.get(":value"),
                    given(event, ":error").orElse(""),
                    failedCas)));
    return events;
  }

  private static OptionalLong time(Map<?, ?> event) {
    Optional<String> time = given(event, ":time");
    try {
      return time.isEmpty()
          ? OptionalLong.empty()
          : OptionalLong.of(Long.parseLong(time.orElseThrow()));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          ":time %s is no whole number".formatted(time.orElseThrow()), e);
    }
  }

  private static Optional<String> given(Map<?, ?> event, String name) {
    return Optional.<Object>ofNullable(event.get(name))
        .filter(value -> !value.equals(Edn.NIL))
        .map(Object::toString);
  }

  private static String text(Map<?, ?> event, String name) {
    return given(event, name)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "no %s in %s".formatted(name, Excerpt.of(event.toString()))));
  }
}
