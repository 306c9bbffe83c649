package sys.storage.harness.linearizability.format;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import sys.storage.harness.linearizability.history.History;
import sys.storage.harness.linearizability.history.HistoryBuilder;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;

/**
 * Parses Porcupine's key-value histories, which have one EDN map per line, such as {@code {:process
 * 9, :type :invoke, :f :append, :key "0", :value "x"}}. {@code :f} is {@code get}, {@code put},
 * {@code append} or {@code delete}. Each key initially holds the empty string. The time of an event
 * is its line number.
 */
public final class PorcupineKv {

  private PorcupineKv() {}

  /**
   * Parses the contents of a file.
   *
   * @throws FormatException if a line is not a valid event, or is inconsistent with other events
   */
  public static History<Input, Output> read(String file) {
    HistoryBuilder<Input, Output> history = History.builder();
    var order = new AtomicLong();
    Edn.each(
        file,
        (line, event) ->
            event(history, order.updateAndGet(last -> Math.max(last + 1, line)), event));
    return FormatException.built(history);
  }

  private static void event(HistoryBuilder<Input, Output> history, long time, Map<?, ?> event) {
    String process = text(event, ":process");
    String f = text(event, ":f");
    switch (text(event, ":type")) {
      case ":invoke" -> history.invoke(process, input(f, event), time);
      case ":ok" ->
          history.ok(
              process,
              f.equals(":get")
                  ? new Output.Value(Optional.of(text(event, ":value")))
                  : new Output.Done(),
              time);
      case ":fail" -> history.fail(process, "failed", time);
      case ":info" -> history.info(process, "unknown", time);
      case String type -> throw new IllegalArgumentException("unknown type " + type);
    }
  }

  private static Input input(String f, Map<?, ?> event) {
    String key = text(event, ":key");
    return switch (f) {
      case ":get" -> new Input.Get(key);
      case ":put" -> new Input.Put(key, text(event, ":value"));
      case ":append" -> new Input.Append(key, text(event, ":value"));
      case ":delete" -> new Input.Put(key, "");
      default -> throw new IllegalArgumentException("unknown operation " + f);
    };
  }

  private static String text(Map<?, ?> event, String name) {
    Object value = event.get(name);
    if (value == null || Edn.NIL.equals(value)) {
      throw new IllegalArgumentException(
          "no %s in %s".formatted(name, Excerpt.of(event.toString())));
    }
    return value.toString();
  }
}
