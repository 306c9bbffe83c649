package sys.storage.harness.linearizability.format;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import sys.storage.harness.linearizability.model.FifoQueue;
import sys.storage.harness.linearizability.model.Keyed;
import sys.storage.harness.linearizability.model.ListAppend;
import sys.storage.harness.linearizability.model.Lock;
import sys.storage.harness.linearizability.model.MemberSet;
import sys.storage.harness.linearizability.model.Register;

/** The vocabularies of all data types except the key-value store. In these, keys are optional. */
final class Vocabularies {

  private static final String VALUE = "value";
  private static final String VALUES = "values";
  private static final String APPLIED = "applied";

  static final Vocabulary<Keyed.Input<Register.Input>, Register.Output> REGISTER =
      keyed(
          Set.of(VALUE, "expected", APPLIED),
          line ->
              switch (line.text("f")) {
                case "read" -> new Register.Input.Read();
                case "write" -> new Register.Input.Write(line.text(VALUE));
                case "cas" ->
                    new Register.Input.CompareAndSet(line.text("expected"), line.text(VALUE));
                case String f -> throw unknown(f, "read", "write", "cas");
              },
          line ->
              switch (line.text("f")) {
                case "read" -> new Register.Output.Value(line.optionalText(VALUE));
                case "cas" -> new Register.Output.Compared(applied(line));
                default -> new Register.Output.Written();
              });

  static final Vocabulary<Keyed.Input<FifoQueue.Input>, FifoQueue.Output> QUEUE =
      keyed(
          Set.of(VALUE),
          line ->
              switch (line.text("f")) {
                case "enqueue" -> new FifoQueue.Input.Enqueue(line.text(VALUE));
                case "dequeue" -> new FifoQueue.Input.Dequeue();
                case String f -> throw unknown(f, "enqueue", "dequeue");
              },
          line ->
              line.text("f").equals("dequeue")
                  ? new FifoQueue.Output.Head(line.optionalText(VALUE))
                  : new FifoQueue.Output.Enqueued());

  static final Vocabulary<Keyed.Input<MemberSet.Input>, MemberSet.Output> SET =
      keyed(
          Set.of(VALUE, VALUES),
          line ->
              switch (line.text("f")) {
                case "read" -> new MemberSet.Input.Read();
                case "add" -> new MemberSet.Input.Add(line.text(VALUE));
                case "remove" -> new MemberSet.Input.Remove(line.text(VALUE));
                case String f -> throw unknown(f, "read", "add", "remove");
              },
          line ->
              line.text("f").equals("read")
                  ? new MemberSet.Output.Elements(Set.copyOf(line.texts(VALUES)))
                  : new MemberSet.Output.Done());

  /** The lock's owner is the calling client, unless the field {@code value} names another owner. */
  static final Vocabulary<Keyed.Input<Lock.Input>, Boolean> LOCK =
      keyed(
          Set.of(VALUE, APPLIED),
          line -> {
            String owner =
                line.optionalText(VALUE).orElseGet(() -> String.valueOf(line.number("client")));
            return switch (line.text("f")) {
              case "acquire" -> new Lock.Input.Acquire(owner);
              case "release" -> new Lock.Input.Release(owner);
              case String f -> throw unknown(f, "acquire", "release");
            };
          },
          Vocabularies::applied);

  static final Vocabulary<ListAppend.Input, ListAppend.Output> LIST =
      new Vocabulary<>(
          false,
          Set.of(VALUE, VALUES),
          line ->
              switch (line.text("f")) {
                case "read" -> new ListAppend.Input.Read(key(line));
                case "append" -> new ListAppend.Input.Append(key(line), line.text(VALUE));
                case String f -> throw unknown(f, "read", "append");
              },
          line ->
              line.text("f").equals("read")
                  ? new ListAppend.Output.Elements(line.texts(VALUES))
                  : new ListAppend.Output.Appended());

  private Vocabularies() {}

  private static <I, O> Vocabulary<Keyed.Input<I>, O> keyed(
      Set<String> fields, Function<Fields, I> input, Function<Fields, O> output) {
    return new Vocabulary<>(
        false, fields, line -> new Keyed.Input<>(key(line), input.apply(line)), output);
  }

  private static String key(Fields line) {
    return line.optionalText("key").orElse("");
  }

  private static boolean applied(Fields line) {
    return line.flag(APPLIED)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the answer to %s needs applied: true or false".formatted(line.text("f"))));
  }

  private static IllegalArgumentException unknown(String f, String... known) {
    return new IllegalArgumentException(
        "unknown operation %s; there are %s".formatted(f, List.of(known)));
  }
}
