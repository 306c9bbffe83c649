package sys.storage.harness.linearizability.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Builds a history from calls and responses. A client may continue after an operation with an
 * unknown outcome. Because that operation stays open forever, the builder records the client's
 * later operations under a new name (4, 4/2, 4/3 …). Not thread-safe.
 *
 * @param <I> type of the inputs
 * @param <O> type of the outputs
 */
public final class HistoryBuilder<I, O> {

  private record Call<I>(long id, String client, I input, long time) {}

  private final Map<String, Call<I>> open = new LinkedHashMap<>();
  private final Map<String, Integer> lives = new HashMap<>();
  private final List<Operation<I, O>> finished = new ArrayList<>();
  private long lastId;
  private long lastTime = Long.MIN_VALUE;

  /**
   * Records that a client calls an operation.
   *
   * @return the operation's ID: 1, 2, 3 … in call order
   * @throws IllegalArgumentException if the client already has an open operation
   */
  public long invoke(String client, I input, long time) {
    Call<I> before = open.get(client);
    if (before != null) {
      throw new IllegalArgumentException(
          "client %s calls %s at %d while its operation %d, %s, called at %d, is open"
              .formatted(client, input, time, before.id(), before.input(), before.time()));
    }
    int life = lives.getOrDefault(client, 1);
    open.put(client, new Call<>(++lastId, life == 1 ? client : client + "/" + life, input, time));
    lastTime = Math.max(lastTime, time);
    return lastId;
  }

  /** Records the response to the client's open operation. */
  public void ok(String client, O output, long time) {
    end(client, new Outcome.Ok<>(output), time, OptionalLong.empty());
  }

  /** Records a response, with the operation's position in the order that the system reports. */
  public void ok(String client, O output, long time, OptionalLong revision) {
    end(client, new Outcome.Ok<>(output), time, revision);
  }

  /** Records that the client's open operation failed, and definitely had no effect. */
  public void fail(String client, String reason, long time) {
    end(client, new Outcome.Fail<>(reason), time, OptionalLong.empty());
  }

  /** Records that the client stopped waiting, so the outcome of its open operation is unknown. */
  public void info(String client, String reason, long time) {
    end(client, new Outcome.Info<>(reason), time, OptionalLong.empty());
    lives.merge(client, 2, (life, unused) -> life + 1);
  }

  /** Returns a view of the operations that have ended, in the order in which they ended. */
  public List<Operation<I, O>> ended() {
    return Collections.unmodifiableList(finished);
  }

  /** Returns the history so far. Operations that are still open get an unknown outcome. */
  public History<I, O> build() {
    var all = new ArrayList<>(finished);
    for (Call<I> call : open.values()) {
      all.add(
          new Operation<>(
              call.id(),
              call.client(),
              call.input(),
              new Outcome.Info<>("open at the end of the history"),
              call.time(),
              Math.max(call.time(), lastTime)));
    }
    return History.of(all);
  }

  private void end(String client, Outcome<O> outcome, long time, OptionalLong revision) {
    Call<I> call = open.remove(client);
    if (call == null) {
      throw new IllegalArgumentException(
          "client %s ends an operation at %d, %s, that it has not called"
              .formatted(client, time, outcome));
    }
    finished.add(
        new Operation<>(
            call.id(), call.client(), call.input(), outcome, call.time(), time, revision));
    lastTime = Math.max(lastTime, time);
  }
}
