package sys.storage.harness.linearizability.format;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.Operation;
import sys.storage.harness.linearizability.history.Outcome;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.linearizability.picture.Annotation;
import sys.storage.harness.linearizability.picture.JsonText;

/**
 * Reads and writes key-value histories in the project's own format; see
 * test-harness/linearizability/README.md. Use {@link DataType} to read histories of other data
 * types.
 */
public final class JsonLines {

  static final Vocabulary<Input, Output> WORDS =
      new Vocabulary<>(
          true, Set.of("value", "expected", "applied"), JsonLines::input, JsonLines::output);

  private JsonLines() {}

  /**
   * Parses the contents of a file.
   *
   * @throws FormatException if a line is not a valid event, or is inconsistent with other events
   */
  public static History<Input, Output> read(String file) {
    return EventLines.read(file, WORDS).history();
  }

  /**
   * Returns the annotations, such as faults, that the {@code begin} and {@code end} lines record.
   *
   * @throws FormatException as {@link #read} does
   */
  public static List<Annotation> annotations(String file) {
    return EventLines.read(file, WORDS).annotations();
  }

  /**
   * Returns the notes that have a {@code begin} line but no {@code end} line.
   *
   * @throws FormatException as {@link #read} does
   */
  public static List<Note> openNotes(String file) {
    var notes = new NoteLines();
    Numbered.each(
        file,
        line -> {
          Map<String, Object> event = Json.object(line.text());
          if (NoteLines.isNote(event)) {
            notes.event(event);
          }
        });
    return notes.open();
  }

  /**
   * Formats the {@code invoke} line of an operation, without a line break.
   *
   * @param op the operation's ID
   */
  public static String invoke(long time, int client, long op, Input input) {
    Map<String, Object> line = line(time, client, op, "invoke", input);
    switch (input) {
      case Input.PutIf(var unusedKey, var expected, var unusedValue) ->
          expected.ifPresent(it -> line.put("expected", it));
      case Input.DeleteIf(var unused, String expected) -> line.put("expected", expected);
      case Input.Get unused -> {}
      case Input.Put unused -> {}
      case Input.Append unused -> {}
      case Input.Delete unused -> {}
    }
    return JsonText.of(line);
  }

  /**
   * Formats the {@code ok}, {@code fail} or {@code info} line of an operation, without a line
   * break.
   *
   * @param client the same client as in the operation's {@code invoke} line
   */
  public static String answer(int client, Operation<Input, Output> operation) {
    String type =
        switch (operation.outcome()) {
          case Outcome.Ok<Output> unused -> "ok";
          case Outcome.Fail<Output> unused -> "fail";
          case Outcome.Info<Output> unused -> "info";
        };
    Map<String, Object> line =
        line(operation.returnTime(), client, operation.id(), type, operation.input());
    switch (operation.outcome()) {
      case Outcome.Ok<Output>(Output.Value(var value)) ->
          value.ifPresent(it -> line.put("value", it));
      case Outcome.Ok<Output>(Output.Applied(boolean applied)) -> line.put("applied", applied);
      case Outcome.Ok<Output>(Output.Done()) -> {}
      case Outcome.Fail<Output>(String reason) -> line.put("error", reason);
      case Outcome.Info<Output>(String reason) -> line.put("error", reason);
    }
    operation.revision().ifPresent(revision -> line.put("revision", revision));
    return JsonText.of(line);
  }

  private static Map<String, Object> line(
      long time, int client, long op, String type, Input input) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("time", time);
    line.put("client", client);
    line.put("op", op);
    line.put("type", type);
    line.put("f", name(input));
    line.put("key", input.key());
    switch (input) {
      case Input.Put(var unused, String value) -> line.put("value", value);
      case Input.Append(var unused, String value) -> line.put("value", value);
      case Input.PutIf(var unusedKey, var unusedExpected, String value) -> line.put("value", value);
      case Input.Get unused -> {}
      case Input.Delete unused -> {}
      case Input.DeleteIf unused -> {}
    }
    return line;
  }

  /** Returns the value of the field {@code f} for an operation, such as {@code put-if}. */
  public static String name(Input input) {
    return switch (input) {
      case Input.Get unused -> "get";
      case Input.Put unused -> "put";
      case Input.Append unused -> "append";
      case Input.Delete unused -> "delete";
      case Input.PutIf unused -> "put-if";
      case Input.DeleteIf unused -> "delete-if";
    };
  }

  /** Formats the {@code begin} line of a note, without a line break. */
  public static String begin(Note note) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("time", note.time());
    line.put("type", "begin");
    line.put("note", note.number());
    line.put("lane", note.lane());
    line.put("text", note.text());
    return JsonText.of(line);
  }

  /** Formats the {@code end} line of a note, without a line break. */
  public static String end(long time, Note note) {
    Map<String, Object> line = new LinkedHashMap<>();
    line.put("time", time);
    line.put("type", "end");
    line.put("note", note.number());
    return JsonText.of(line);
  }

  private static Input input(Fields line) {
    String key = line.text("key");
    Optional<String> expected = line.optionalText("expected");
    return switch (line.text("f")) {
      case "get" -> new Input.Get(key);
      case "put" -> new Input.Put(key, line.text("value"));
      case "append" -> new Input.Append(key, line.text("value"));
      case "delete" -> new Input.Delete(key);
      case "put-if" -> new Input.PutIf(key, expected, line.text("value"));
      case "delete-if" -> new Input.DeleteIf(key, line.text("expected"));
      case String f -> throw new IllegalArgumentException("unknown operation " + f);
    };
  }

  private static Output output(Fields line) {
    Optional<Boolean> applied = line.flag("applied");
    return switch (line.text("f")) {
      case "get" -> new Output.Value(line.optionalText("value"));
      case "put-if", "delete-if" ->
          new Output.Applied(
              applied.orElseThrow(
                  () -> new IllegalArgumentException("the answer to a condition needs applied")));
      case "delete" -> applied.<Output>map(Output.Applied::new).orElseGet(Output.Done::new);
      default -> new Output.Done();
    };
  }
}
