package sys.storage.harness.linearizability.format;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.picture.Annotation;

/**
 * Parses the format of test-harness/linearizability/README.md. Each line is a flat JSON object. An
 * operation has two lines, which share the field {@code op}. A {@link Vocabulary} defines the
 * operations.
 */
final class EventLines<I, O> {

  private static final Set<String> COMMON =
      Set.of("time", "client", "op", "type", "f", "key", "revision", "error");

  private static final List<String> TYPES = List.of("invoke", "ok", "fail", "info", "begin", "end");

  private record Call(String client, String f, String key) {}

  private final Vocabulary<I, O> vocabulary;
  private final HistoryBuilder<I, O> history = History.builder();
  private final Map<Long, Call> open = new HashMap<>();
  private final Set<Long> ended = new HashSet<>();
  private final NoteLines notes = new NoteLines();

  private EventLines(Vocabulary<I, O> vocabulary) {
    this.vocabulary = vocabulary;
  }

  /**
   * Parses the contents of a file.
   *
   * @throws FormatException if a line is not a valid event, or is inconsistent with other events
   */
  static <I, O> Recording<I, O> read(String file, Vocabulary<I, O> vocabulary) {
    var reader = new EventLines<>(vocabulary);
    Numbered.each(file, line -> reader.line(Json.object(line.text())));
    History<I, O> history = FormatException.built(reader.history);
    long end =
        history.operations().stream().mapToLong(Operation::returnTime).max().orElse(Long.MIN_VALUE);
    List<Annotation> annotations = reader.notes.annotations(end);
    return new Recording<>(history, annotations);
  }

  private void line(Map<String, Object> byName) {
    if (NoteLines.isNote(byName)) {
      notes.event(byName);
      return;
    }
    Set<String> unknown = new HashSet<>(byName.keySet());
    unknown.removeAll(COMMON);
    unknown.removeAll(vocabulary.fields());
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException("unknown field " + unknown);
    }
    var fields = new Fields(byName);
    long time = fields.number("time");
    long op = fields.number("op");
    String client = String.valueOf(fields.number("client"));
    String f = fields.text("f");
    String key = vocabulary.keyed() ? fields.text("key") : fields.optionalText("key").orElse("");
    String type = fields.text("type");
    if (!TYPES.contains(type)) {
      throw new IllegalArgumentException("unknown type %s; there are %s".formatted(type, TYPES));
    }
    if (type.equals("invoke")) {
      if (ended.contains(op) || open.putIfAbsent(op, new Call(client, f, key)) != null) {
        throw new IllegalArgumentException("operation %d is called twice".formatted(op));
      }
      history.invoke(client, vocabulary.input().apply(fields), time);
      return;
    }
    Call call = open.remove(op);
    if (call == null) {
      throw new IllegalArgumentException(
          "operation %d ends, and was not called or has ended before".formatted(op));
    }
    if (!call.equals(new Call(client, f, key))) {
      throw new IllegalArgumentException(
          "operation %d was called as %s and ends as %s of client %s on %s"
              .formatted(op, call, f, client, key));
    }
    ended.add(op);
    Optional<String> error = fields.optionalText("error");
    switch (type) {
      case "ok" ->
          history.ok(
              client,
              vocabulary.output().apply(fields),
              time,
              byName.containsKey("revision")
                  ? OptionalLong.of(fields.number("revision"))
                  : OptionalLong.empty());
      case "fail" -> history.fail(client, error.orElse("failed"), time);
      default -> history.info(client, error.orElse("unknown"), time);
    }
  }
}
