package sys.storage.raft.node.api;

import io.javalin.http.Context;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.node.http.ProblemException;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.state.command.Command;
import sys.storage.raft.node.state.command.CommandCodec;
import sys.storage.raft.node.state.command.Outcome;
import sys.storage.raft.node.state.command.OutcomeCodec;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.store.Store.WhenBehind;

/**
 * Blocks a request's thread until the {@link Store} answers, and turns refusals into HTTP errors.
 */
final class BlockingStore {

  private static final long TRY_AGAIN_MILLIS = 50;

  private final RaftNode node;
  private final Store store;

  BlockingStore(RaftNode node, Store store) {
    this.node = node;
    this.store = store;
  }

  /**
   * @param index the log index at which the command was executed
   */
  record Executed(Outcome outcome, long index) {}

  /**
   * Executes a command. The leader refuses commands while too much data is still waiting to be
   * replicated to a majority. This method then retries for as long as a request waits for memory,
   * so that many large writes take turns instead of failing.
   */
  Executed execute(Context ctx, Command command) throws NotLeaderException {
    byte[] payload = RequestAuth.of(ctx).named(ctx, CommandCodec.encode(command));
    long deadline = System.nanoTime() + MemoryAccount.PATIENCE.toNanos();
    CommandResult result = await(store.execute(payload, WhenBehind.ANSWER), true);
    while (result instanceof RetryableRefusal(RetryableRefusal.Why why, String _)
        && why == RetryableRefusal.Why.OVERLOADED
        && System.nanoTime() < deadline
        && pause()) {
      result = await(store.execute(payload, WhenBehind.ANSWER), true);
    }
    return switch (result) {
      case CommandResult.Executed(long index, byte[] reply) -> {
        if (RequestParser.header(ctx, KvHeaders.FORWARDED).isPresent()) {
          node.member().orElseThrow().tellCommitted();
        }
        yield new Executed(OutcomeCodec.decode(reply), index);
      }
      case CommandResult.Unknown(String why) -> throw ProblemException.outcomeUnknown(why);
      case RetryableRefusal notNow -> throw refused(notNow);
    };
  }

  /** Blocks until this member's state is fresh enough to answer a read. */
  void awaitReadable(boolean lease) throws NotLeaderException {
    if (await(store.readable(lease), false) instanceof RetryableRefusal notNow) {
      throw refused(notNow);
    }
  }

  /**
   * Waits until this member has executed a write that the leader has acknowledged, so that the next
   * read or watch on this member sees the write. Gives up after a short time if this member is far
   * behind.
   */
  void awaitExecuted(long index) {
    var unused =
        await(store.executedHere(node.member().orElseThrow(), index, WhenBehind.ANSWER), true);
  }

  private static NotLeaderException refused(RetryableRefusal notNow) {
    String text = notNow.text();
    return switch (notNow.why()) {
      case NOT_LEADING -> new NotLeaderException(text);
      case OVERLOADED -> throw ProblemException.retryLater(Problem.OVERLOADED, "Overloaded", text);
      case FULL -> throw ProblemException.diskFull(text);
      case STANDBY -> throw ProblemException.retryLater(Problem.STANDBY, "Not the primary", text);
      case STOPPING -> throw ProblemException.noLeader(text);
    };
  }

  private static boolean pause() {
    try {
      Thread.sleep(TRY_AGAIN_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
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
