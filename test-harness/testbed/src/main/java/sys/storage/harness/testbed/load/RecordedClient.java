package sys.storage.harness.testbed.load;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.harness.linearizability.model.KeyValue.Input;
import sys.storage.harness.linearizability.model.KeyValue.Output;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;

/**
 * Runs the operations of one client, and records each with its response. A condition is sent as a
 * revision, but recorded as the value that the client saw at that revision. The two are equivalent
 * because values are unique.
 */
final class RecordedClient {

  private final int number;
  private final HistoryRecorder history;
  private final Supplier<KvAccess> client;

  RecordedClient(int number, HistoryRecorder history, Supplier<KvAccess> client) {
    this.number = number;
    this.history = history;
    this.client = client;
  }

  /**
   * What a key held when an operation took effect.
   *
   * @param held empty if the key was absent
   */
  record Seen(String key, Optional<Held> held) {

    static Seen absent(String key) {
      return new Seen(key, Optional.empty());
    }

    static Seen holding(String key, String value, long revision) {
      return new Seen(key, Optional.of(new Held(value, revision)));
    }
  }

  /** A value and the revision that wrote it. */
  record Held(String value, long revision) {}

  /**
   * How an operation ended for the client.
   *
   * @param refused whether a valid request was refused, and so definitely had no effect
   * @param seen empty if the client did not learn what the key holds
   */
  record Ending(boolean refused, Optional<Seen> seen) {}

  private record Done(Output output, long revision, Seen seen) {}

  Ending put(String key, String value) {
    history.invoke(number, new Input.Put(key, value));
    return end(
        client.get().put(key, bytes(value), new Condition.Always()),
        written -> written(new Output.Done(), value, written));
  }

  /** Puts a value if the key is unchanged since the client saw it. */
  Ending putIf(Seen seen, String value) {
    String key = seen.key();
    history.invoke(number, new Input.PutIf(key, seen.held().map(Held::value), value));
    Condition condition =
        seen.held()
            .<Condition>map(held -> new Condition.Revision(held.revision()))
            .orElseGet(Condition.Absent::new);
    return end(
        client.get().put(key, bytes(value), condition),
        written -> written(new Output.Applied(true), value, written));
  }

  private static Done written(Output output, String value, KvReply.Written reply) {
    return new Done(output, reply.revision(), Seen.holding(reply.key(), value, reply.revision()));
  }

  Ending delete(String key) {
    history.invoke(number, new Input.Delete(key));
    return end(client.get().delete(key, new Condition.Always()), RecordedClient::deleted);
  }

  /** Deletes a key if it still holds the value that the client saw. */
  Ending deleteIf(String key, Held held) {
    history.invoke(number, new Input.DeleteIf(key, held.value()));
    return end(
        client.get().delete(key, new Condition.Revision(held.revision())), RecordedClient::deleted);
  }

  private static Done deleted(KvReply.Deleted reply) {
    return new Done(
        new Output.Applied(reply.deleted()),
        reply.deleted() ? reply.revision() : 0,
        Seen.absent(reply.key()));
  }

  /** Reads a key linearizably. */
  Ending get(String key) {
    history.invoke(number, new Input.Get(key));
    return end(
        client.get().get(key), found -> read(new Seen(key, found.map(RecordedClient::held))));
  }

  private static Done read(Seen seen) {
    return new Done(
        new Output.Value(seen.held().map(Held::value)),
        seen.held().map(Held::revision).orElse(0L),
        seen);
  }

  private static Held held(KvReply.Value value) {
    return new Held(new String(value.bytes(), StandardCharsets.UTF_8), value.revision());
  }

  private <T> Ending end(Outcome<T> answer, Function<T, Done> done) {
    return switch (answer) {
      case Outcome.Done<T>(T value) -> {
        Done known = done.apply(value);
        history.ok(number, known.output(), known.revision());
        yield new Ending(false, Optional.of(known.seen()));
      }
      case Outcome.Refused<T>(Problem problem)
          when problem.type().equals(Problem.PRECONDITION_FAILED) -> {
        history.ok(number, new Output.Applied(false), 0);
        yield new Ending(false, Optional.empty());
      }
      case Outcome.Refused<T>(Problem problem) -> {
        history.fail(number, problem.type() + ": " + problem.detail());
        yield new Ending(true, Optional.empty());
      }
      case Outcome.Unknown<T>(String reason) -> {
        history.info(number, reason);
        yield new Ending(false, Optional.empty());
      }
    };
  }

  private static byte[] bytes(String value) {
    return value.getBytes(StandardCharsets.UTF_8);
  }
}
