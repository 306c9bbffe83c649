package sys.storage.harness.linearizability.format;

import java.util.List;
import java.util.Optional;
import sys.storage.harness.linearizability.model.FifoQueue;
import sys.storage.harness.linearizability.model.KeyValue;
import sys.storage.harness.linearizability.model.Keyed;
import sys.storage.harness.linearizability.model.ListAppend;
import sys.storage.harness.linearizability.model.Lock;
import sys.storage.harness.linearizability.model.MemberSet;
import sys.storage.harness.linearizability.model.Model;
import sys.storage.harness.linearizability.model.Register;

/**
 * A data type whose histories can be stored as JSON lines; see
 * test-harness/linearizability/README.md.
 *
 * @param <S> type of the states
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 */
public final class DataType<S, I, O> {

  private static final List<DataType<?, ?, ?>> ALL =
      List.of(
          new DataType<>("kv", new KeyValue(), JsonLines.WORDS),
          new DataType<>("register", new Keyed<>(new Register()), Vocabularies.REGISTER),
          new DataType<>("queue", new Keyed<>(new FifoQueue()), Vocabularies.QUEUE),
          new DataType<>("set", new Keyed<>(new MemberSet()), Vocabularies.SET),
          new DataType<>("lock", new Keyed<>(new Lock()), Vocabularies.LOCK),
          new DataType<>("list", new ListAppend(), Vocabularies.LIST));

  private final String name;
  private final Model<S, I, O> model;
  private final Vocabulary<I, O> vocabulary;

  private DataType(String name, Model<S, I, O> model, Vocabulary<I, O> vocabulary) {
    this.name = name;
    this.model = model;
    this.vocabulary = vocabulary;
  }

  public static Optional<DataType<?, ?, ?>> named(String name) {
    return ALL.stream().filter(type -> type.name.equals(name)).findFirst();
  }

  /**
   * Returns the named type with an initial value for each key or register. Returns empty for types
   * other than {@code kv} and {@code register}.
   */
  public static Optional<DataType<?, ?, ?>> startingWith(String name, String value) {
    return switch (name) {
      case "kv" -> Optional.of(new DataType<>(name, KeyValue.startingWith(value), JsonLines.WORDS));
      case "register" ->
          Optional.of(
              new DataType<>(
                  name, new Keyed<>(new Register(Optional.of(value))), Vocabularies.REGISTER));
      default -> Optional.empty();
    };
  }

  /** Returns the names of all data types, in the order in which they are shown to users. */
  public static List<String> names() {
    return ALL.stream().map(type -> type.name).toList();
  }

  /** Returns the sequential model of this data type. */
  public Model<S, I, O> model() {
    return model;
  }

  /**
   * Parses the contents of a JSON lines file.
   *
   * @throws FormatException if a line is not a valid event, or is inconsistent with other events
   */
  public Recording<I, O> read(String file) {
    return EventLines.read(file, vocabulary);
  }
}
