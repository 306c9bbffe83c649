package sys.storage.harness.linearizability.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A map from keys to values, in which each key is a partition. Conditions compare values. A client
 * that sends a revision as its condition (If-Match) records the value that it saw at that revision.
 * The two conditions are equivalent if all written values are distinct.
 *
 * @param unwritten the value of a key that was never written
 * @param restarts for each key, the values that a put or delete can set. Any other value results
 *     from appends. A key is missing from the map if these values are unknown or too many
 */
public record KeyValue(Optional<String> unwritten, Map<String, Set<String>> restarts)
    implements Model<Map<String, Optional<String>>, KeyValue.Input, KeyValue.Output> {

  public KeyValue {
    restarts = Map.copyOf(restarts);
  }

  /** Creates a map that is initially empty. */
  public KeyValue() {
    this(Optional.empty(), Map.of());
  }

  /** Returns a map in which every key initially holds {@code value}. */
  public static KeyValue startingWith(String value) {
    return new KeyValue(Optional.of(value), Map.of());
  }

  private static final int MOST_RESTARTS = 16;

  /** A request for one key. */
  public sealed interface Input {
    String key();

    record Get(String key) implements Input {}

    record Put(String key, String value) implements Input {}

    /** Appends to the value. An absent key is treated as the empty string. */
    record Append(String key, String value) implements Input {}

    record Delete(String key) implements Input {}

    /**
     * A conditional put.
     *
     * @param expected the value that the key must have, or empty if the key must be absent
     */
    record PutIf(String key, Optional<String> expected, String value) implements Input {}

    record DeleteIf(String key, String expected) implements Input {}
  }

  /** A response from the map. */
  public sealed interface Output {
    /** The response to a get. */
    record Value(Optional<String> value) implements Output {}

    /** The operation succeeded. For a delete, this does not tell whether the key existed. */
    record Done() implements Output {}

    /** Whether the condition held or, for an unconditional delete, whether the key existed. */
    record Applied(boolean applied) implements Output {}
  }

  @Override
  public Map<String, Optional<String>> initial() {
    return Map.of();
  }

  @Override
  public Object partition(Input input) {
    return input.key();
  }

  @Override
  public Step<Map<String, Optional<String>>> step(
      Map<String, Optional<String>> state, Input input, Optional<Output> output) {
    Optional<String> now = state.getOrDefault(input.key(), unwritten);
    return switch (input) {
      case Input.Get unused ->
          output.isEmpty() || (output.get() instanceof Output.Value(var value) && value.equals(now))
              ? Step.next(state)
              : Step.refused(() -> "%s holds %s".formatted(input.key(), text(now)));
      case Input.Put(var unused, String value) -> with(state, input.key(), Optional.of(value));
      case Input.Append(var unused, String value) ->
          with(state, input.key(), Optional.of(now.orElse("").concat(value)));
      case Input.Delete unused -> {
        if (contradicts(output, now.isPresent())) {
          yield Step.refused(() -> "%s holds %s".formatted(input.key(), text(now)));
        }
        yield with(state, input.key(), Optional.empty());
      }
      case Input.PutIf(var unused, Optional<String> expected, String value) -> {
        boolean holds = expected.equals(now);
        if (contradicts(output, holds)) {
          yield Step.refused(() ->
              "%s holds %s, expected is %s".formatted(input.key(), text(now), text(expected)));
        }
        yield holds ? with(state, input.key(), Optional.of(value)) : Step.next(state);
      }
      case Input.DeleteIf(var unused, String expected) -> {
        boolean holds = Optional.of(expected).equals(now);
        if (contradicts(output, holds)) {
          yield Step.refused(
              () -> "%s holds %s, expected is %s".formatted(input.key(), text(now), expected));
        }
        yield holds ? with(state, input.key(), Optional.empty()) : Step.next(state);
      }
    };
  }

  @Override
  public KeyValue narrowedTo(Collection<Input> inputs) {
    Map<String, Set<String>> starts = new HashMap<>();
    for (Input input : inputs) {
      Set<String> ofKey = starts.computeIfAbsent(input.key(), unused -> new HashSet<>());
      switch (input) {
        case Input.Get unused -> {}
        case Input.Append unused -> {}
        case Input.Put(var unused, String value) -> ofKey.add(value);
        case Input.PutIf(var unusedKey, var unusedExpected, String value) -> ofKey.add(value);
        case Input.Delete unused -> ofKey.add("");
        case Input.DeleteIf unused -> ofKey.add("");
      }
    }
    starts.values().removeIf(ofKey -> ofKey.size() > MOST_RESTARTS);
    return new KeyValue(unwritten, starts);
  }

  /**
   * A get can only return a value that starts with the current value, or with a value in {@code
   * restarts}.
   */
  @Override
  public boolean lost(Map<String, Optional<String>> state, Input input, Output output) {
    Set<String> starts = restarts.get(input.key());
    if (starts == null || !(output instanceof Output.Value(var value))) {
      return false;
    }
    String text = value.orElse("");
    return !text.startsWith(state.getOrDefault(input.key(), unwritten).orElse(""))
        && starts.stream().noneMatch(text::startsWith);
  }

  @Override
  public Optional<Map<String, Optional<String>>> seenBy(Input input, Output output) {
    return input instanceof Input.Get(String key) && output instanceof Output.Value(var value)
        ? Optional.of(value.equals(unwritten) ? Map.of() : Map.of(key, value))
        : Optional.empty();
  }

  @Override
  public long bytes(Map<String, Optional<String>> state) {
    long bytes = 64;
    for (var entry : state.entrySet()) {
      bytes += 96 + entry.getValue().map(String::length).orElse(0);
    }
    return bytes;
  }

  @Override
  public Footprint footprint(Input input, Optional<Output> output) {
    boolean refused =
        output.isPresent() && output.get() instanceof Output.Applied(boolean applied) && !applied;
    boolean applied =
        output.isPresent() && output.get() instanceof Output.Applied(boolean held) && held;
    return switch (input) {
      case Input.Get unused ->
          output.isPresent() && output.get() instanceof Output.Value(var value)
              ? new Footprint.Reads(value)
              : new Footprint.Observes();
      case Input.Put(var unused, String value) -> new Footprint.Writes(Optional.of(value));
      case Input.Append unused -> Footprint.anything();
      case Input.Delete unused when refused -> new Footprint.Reads(Optional.empty());
      case Input.Delete unused when applied -> Footprint.anything();
      case Input.Delete unused -> new Footprint.Writes(Optional.empty());
      case Input.PutIf unused when refused -> new Footprint.Observes();
      case Input.DeleteIf unused when refused -> new Footprint.Observes();
      case Input.PutIf(var unused, var expected, String value) ->
          new Footprint.Updates(expected, Optional.of(value));
      case Input.DeleteIf(var unused, String expected) ->
          new Footprint.Updates(Optional.of(expected), Optional.empty());
    };
  }

  @Override
  public String describe(Map<String, Optional<String>> state) {
    return state.isEmpty()
        ? text(unwritten)
        : state.entrySet().stream()
            .map(entry -> "%s=%s".formatted(entry.getKey(), text(entry.getValue())))
            .sorted()
            .collect(Collectors.joining(", "));
  }

  @Override
  public String describe(Input input, Optional<Output> output) {
    String answer = output.map(KeyValue::text).orElse("?");
    return switch (input) {
      case Input.Get(String key) -> "get %s -> %s".formatted(key, answer);
      case Input.Put(String key, String value) -> "put %s=%s".formatted(key, value);
      case Input.Append(String key, String value) -> "append %s+=%s".formatted(key, value);
      case Input.Delete(String key) -> "delete %s -> %s".formatted(key, answer);
      case Input.PutIf(String key, var expected, String value) ->
          "put %s=%s if %s -> %s".formatted(key, value, text(expected), answer);
      case Input.DeleteIf(String key, String expected) ->
          "delete %s if %s -> %s".formatted(key, expected, answer);
    };
  }

  private Step<Map<String, Optional<String>>> with(
      Map<String, Optional<String>> state, String key, Optional<String> value) {
    // Keep the state canonical: omit a key that holds its initial value.
    if (state.size() <= 1 && (state.isEmpty() || state.containsKey(key))) {
      return Step.next(value.equals(unwritten) ? Map.of() : Map.of(key, value));
    }
    var changed = new HashMap<>(state);
    if (value.equals(unwritten)) {
      changed.remove(key);
    } else {
      changed.put(key, value);
    }
    return Step.next(Map.copyOf(changed));
  }

  private static boolean contradicts(Optional<Output> output, boolean applied) {
    return output.isPresent()
        && output.get() instanceof Output.Applied(boolean claimed)
        && claimed != applied;
  }

  private static String text(Output output) {
    return switch (output) {
      case Output.Value(var value) -> text(value);
      case Output.Done unused -> "ok";
      case Output.Applied(boolean applied) -> applied ? "yes" : "no";
    };
  }

  private static String text(Optional<String> value) {
    return value.orElse("nothing");
  }
}
