package sys.storage.harness.linearizability.format;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.model.Lock;
import sys.storage.harness.linearizability.model.Register.Input;
import sys.storage.harness.linearizability.model.Register.Output;

/**
 * Parses the text output of Jepsen's register tests, in one of these forms:
 *
 * <ul>
 *   <li>{@code INFO jepsen.util - 0 :invoke :write 3}, as in the public etcd logs;
 *   <li>{@code … INFO [jepsen worker 0] jepsen.util: 0 :invoke :write [KEY 3]}, as in current logs;
 *   <li>{@code history.txt}, which contains only the events.
 * </ul>
 *
 * <p>The time of an event is its line number. {@code :info} is an unknown outcome, and so is a
 * {@code :fail} with the value {@code :timed-out}. The parser ignores the text before the logger's
 * name, the lines of other loggers, and nemesis events.
 */
public final class JepsenText {

  private static final String BLANK = "[\\s\\u200b\\u2060\\ufeff]";
  private static final Pattern LOGGED =
      pattern(
          "(?:.*?_)??jepsen\\.util(?<colon>:)?_+(?<dash>-_+)?(?:\\[_*\\d+_*\\]_+)?(?<message>.*)");
  private static final Pattern EVENT =
      pattern("(?<process>[^_]+)_+(?<type>:[^_]+)_+(?<f>:[^_]+)(?:_+(?<value>.*))?");

  /** A log message that starts like an event must parse as one. */
  private static final Pattern BEGINS = pattern("(?:\\d+|[^_]+_+:(?:invoke|ok|fail|info))(?:_.*)?");

  private record Message(Numbered line, String text, FailedCas failedCas) {}

  private JepsenText() {}

  /**
   * Parses the history of a single register.
   *
   * @throws FormatException if an event is invalid, is inconsistent with other events, or has a key
   */
  public static History<Input, Output> read(String file) {
    return registers(file, Optional.empty()).one();
  }

  /**
   * Parses the history of one or more registers.
   *
   * @param failedCas the meaning of a failed compare-and-set. If empty, it is {@link
   *     FailedCas#UNEQUAL} for the etcd logs, which have a dash after the logger's name, and {@link
   *     FailedCas#NO_EFFECT} for all others
   * @throws FormatException if an event is invalid, or is inconsistent with other events
   */
  public static JepsenRegisters registers(String file, Optional<FailedCas> failedCas) {
    return events(file, failedCas).registers();
  }

  /**
   * Parses the history of one lock.
   *
   * @throws FormatException if an event is invalid, or is inconsistent with other events
   */
  public static History<Lock.Input, Boolean> lock(String file) {
    return JepsenLock.of(events(file, Optional.empty()));
  }

  private static JepsenEvents events(String file, Optional<FailedCas> failedCas) {
    var events = new JepsenEvents();
    List<Numbered> lines = Numbered.of(file);
    List<Message> logged = lines.stream().flatMap(line -> logged(line).stream()).toList();
    for (Message message :
        logged.isEmpty()
            ? lines.stream()
                .map(line -> new Message(line, line.text(), FailedCas.NO_EFFECT))
                .toList()
            : logged) {
      // Some of the logger's messages are not events, such as "Waiting for port 2379".
      if (logged.isEmpty() || BEGINS.matcher(message.text()).matches()) {
        event(message, failedCas.orElse(message.failedCas())).ifPresent(events::add);
      }
    }
    return events;
  }

  private static Optional<Message> logged(Numbered line) {
    Matcher parts = LOGGED.matcher(line.text());
    if (!parts.matches()) {
      return Optional.empty();
    }
    boolean etcd = parts.group("colon") == null && parts.group("dash") != null;
    return Optional.of(
        new Message(line, parts.group("message"), etcd ? FailedCas.UNEQUAL : FailedCas.NO_EFFECT));
  }

  private static Optional<JepsenEvents.Event> event(Message message, FailedCas failedCas) {
    Matcher parts = EVENT.matcher(message.text());
    if (!parts.matches()) {
      if (message.line().torn()) {
        return Optional.empty();
      }
      throw FormatException.at(
          message.line().number(),
          "expected an event such as 0 :invoke :write 1, or the log of jepsen.util; found "
              + Excerpt.of(message.text()));
    }
    String type = parts.group("type");
    String value = Optional.ofNullable(parts.group("value")).orElse("nil");
    Edn.Head head;
    try {
      head = Edn.head(value);
    } catch (IllegalArgumentException e) {
      if (type.equals(":invoke") || type.equals(":ok")) {
        if (message.line().torn()) {
          return Optional.empty();
        }
        throw FormatException.at(message.line().number(), e);
      }
      head = new Edn.Head(Edn.NIL, value);
    }
    boolean timedOut = ":timed-out".equals(head.value());
    return Optional.of(
        new JepsenEvents.Event(
            message.line().number(),
            OptionalLong.empty(),
            parts.group("process"),
            timedOut && type.equals(":fail") ? ":info" : type,
            parts.group("f"),
            head.value(),
            timedOut ? ":timed-out" : head.rest(),
            failedCas));
  }

  /** Compiles a regular expression in which {@code _} stands for a whitespace character. */
  private static Pattern pattern(String text) {
    return Pattern.compile(
        text.replace("[^_]", BLANK.replace("[", "[^")).replace("_", BLANK),
        Pattern.UNICODE_CHARACTER_CLASS);
  }
}
