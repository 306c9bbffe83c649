package sys.storage.raft.server.http.api;

import io.javalin.http.Context;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import sys.storage.raft.client.Problem;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.engine.store.Store.WhenBehind;
import sys.storage.raft.engine.store.query.QueryRequest;
import sys.storage.raft.server.http.RequestAuth;

/**
 * Blocks a request's thread until the {@link Store} answers, and turns refusals into HTTP errors.
 */
final class BlockingStore {

  private final Store store;
  private final ProcessLimits limits;

  BlockingStore(Store store, ProcessLimits limits) {
    this.limits = limits;
    this.store = store;
  }

  /**
   * @param index the log index at which the command was executed
   */
  record Executed(Outcome outcome, long index) {}

  Executed execute(Context ctx, Command command) throws RefusedException {
    byte[] payload = RequestAuth.of(ctx).named(ctx, CommandCodec.encode(command));
    if (command.session().isPresent()) {
      payload =
          CommandWithCaller.from(
              new CommandWithCaller.Origin(RequestAuth.address(ctx), limits.sessions()), payload);
    }
    return switch (await(store.execute(payload, WhenBehind.ANSWER), true)) {
      case CommandResult.Executed(long index, byte[] reply) ->
          new Executed(OutcomeCodec.decode(reply), index);
      case CommandResult.Unknown(String why) -> throw ProblemException.outcomeUnknown(why);
      case RetryableRefusal notNow -> throw refused(notNow);
    };
  }

  /** Blocks until this member's state is fresh enough to answer a read. */
  void awaitReadable(boolean lease) throws RefusedException {
    if (await(store.readable(lease), false) instanceof RetryableRefusal notNow) {
      throw refused(notNow);
    }
  }

  /** Returns the leader's reply to a query. */
  byte[] query(QueryRequest query) throws RefusedException {
    return switch (await(store.query(query.encode()), false)) {
      case CommandResult.Executed(long _, byte[] reply) -> reply;
      case CommandResult.Unknown(String why) -> throw ProblemException.noLeader(why);
      case RetryableRefusal notNow -> throw refused(notNow);
    };
  }

  private static RefusedException refused(RetryableRefusal notNow) {
    String text = notNow.text();
    return switch (notNow.why()) {
      case NOT_LEADING, OVERLOADED -> new RefusedException(notNow.why(), text);
      case FULL -> throw ProblemException.diskFull(text);
      case STANDBY -> throw ProblemException.retryLater(Problem.STANDBY, "Not the primary", text);
      case STOPPING -> throw ProblemException.noLeader(text);
    };
  }

  private static <T> T await(CompletableFuture<T> answer, boolean changesState) {
    try {
      return answer.get(); // The store enforces a timeout.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw goingDown(changesState);
    } catch (CancellationException e) {
      throw goingDown(changesState);
    } catch (ExecutionException e) {
      throw new IllegalStateException("the request failed with an internal error", e.getCause());
    }
  }

  private static ProblemException goingDown(boolean changesState) {
    return changesState
        ? ProblemException.outcomeUnknown(
            "the member shut down before the write was committed; the write may still be"
                + " committed")
        : ProblemException.noLeader(
            "the member is shutting down: send the request to another member");
  }
}
