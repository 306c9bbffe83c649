package sys.storage.harness.linearizability.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A collection of objects of one type, identified by keys. Each object is a partition.
 *
 * @param <S> type of the states of one object
 * @param <I> type of the inputs of one object
 * @param <O> type of the outputs
 * @param each the model of one object
 */
public record Keyed<S, I, O>(Model<S, I, O> each)
    implements Model<Map<String, S>, Keyed.Input<I>, O> {

  /**
   * An operation on one of the objects.
   *
   * @param key the object's key, or the empty string if there is only one object
   * @param input the request to that object
   */
  public record Input<I>(String key, I input) {}

  /** Returns an empty map, because the map omits objects that are in their initial state. */
  @Override
  public Map<String, S> initial() {
    return Map.of();
  }

  @Override
  public Step<Map<String, S>> step(Map<String, S> state, Input<I> input, Optional<O> output) {
    S before = of(state, input.key());
    return switch (each.step(before, input.input(), output)) {
      case Step.Next<S>(S after) ->
          Step.next(after.equals(before) ? state : with(state, input.key(), after));
      case Step.Refused<S>(var reason) -> Step.refused(reason);
    };
  }

  @Override
  public Object partition(Input<I> input) {
    return input.key().isEmpty() ? WHOLE : input.key();
  }

  @Override
  public Model<Map<String, S>, Input<I>, O> narrowedTo(Collection<Input<I>> inputs) {
    return new Keyed<>(each.narrowedTo(inputs.stream().map(Input::input).toList()));
  }

  @Override
  public Footprint footprint(Input<I> input, Optional<O> output) {
    return each.footprint(input.input(), output);
  }

  @Override
  public boolean lost(Map<String, S> state, Input<I> input, O output) {
    return each.lost(of(state, input.key()), input.input(), output);
  }

  @Override
  public Optional<Map<String, S>> seenBy(Input<I> input, O output) {
    return each.seenBy(input.input(), output).map(state -> with(Map.of(), input.key(), state));
  }

  @Override
  public long bytes(Map<String, S> state) {
    return 64 + state.values().stream().mapToLong(each::bytes).sum();
  }

  @Override
  public String describe(Map<String, S> state) {
    if (state.isEmpty()) {
      return each.describe(each.initial());
    }
    return state.entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(entry -> named(entry.getKey(), each.describe(entry.getValue())))
        .reduce((one, other) -> one + ", " + other)
        .orElseThrow();
  }

  @Override
  public String describe(Input<I> input, Optional<O> output) {
    return named(input.key(), each.describe(input.input(), output));
  }

  private static String named(String key, String text) {
    return key.isEmpty() ? text : key + ": " + text;
  }

  private S of(Map<String, S> state, String key) {
    S found = state.get(key);
    return found == null ? each.initial() : found;
  }

  /** Omits objects in their initial state, so that the search can recognize equal states. */
  private Map<String, S> with(Map<String, S> state, String key, S value) {
    var all = new HashMap<>(state);
    if (value.equals(each.initial())) {
      all.remove(key);
    } else {
      all.put(key, value);
    }
    return Map.copyOf(all);
  }
}
