package sys.storage.raft.node.store;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.NotNow;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.member.ReadResult;
import sys.storage.raft.node.transport.LeaderLink;

/**
 * Executes commands and says when reads may be answered, at any member. A member that follows lets
 * its leader execute a command, and answers when it has executed the command as well: whoever reads
 * or watches there next finds it. Any thread; nothing here blocks.
 */
public final class Store implements AutoCloseable {

  /** For so long a client waits for the outcome of its request at most. */
  public static final long TIMEOUT_MILLIS = 5_000;

  private static final long LAG_MILLIS = 1_000;

  private final RaftNode node;
  private final LeaderLink leader;
  private final FreshReads reads;
  private final AnswerLimit limit = new AnswerLimit(TIMEOUT_MILLIS);
  private final AnswerLimit lag = new AnswerLimit(LAG_MILLIS);

  /** What a member does that is far behind its leader. */
  public enum WhenBehind {
    /** Answers after a second, though the member may not show the write yet. */
    ANSWER,
    /** Fails with a {@link TimeoutException} when time is up, as etcd does. */
    FAIL
  }

  public Store(RaftNode node, LeaderLink leader) {
    this.node = node;
    this.leader = leader;
    this.reads = new FreshReads(node, leader);
  }

  /** Whether {@link #execute} will do: this member leads, or reaches the leader, or soon will. */
  public boolean takesCommands() {
    return node.member().filter(leader::isReady).isPresent();
  }

  /** Opens the connection to the leader, if there is none, before a command needs it. */
  public void connect() {
    var unused = takesCommands();
  }

  /** Whether {@link #readable} will do. */
  public boolean answersReads() {
    return node.member().filter(reads::areHere).isPresent();
  }

  /**
   * Lets the leader execute a command.
   *
   * @param command names its user, where users are asked for
   */
  public CompletableFuture<CommandResult> execute(byte[] command, WhenBehind whenBehind) {
    if (node.member().isEmpty()) {
      return CompletableFuture.completedFuture(noMember());
    }
    RaftMember member = node.member().get();
    boolean leads = member.status().role() == Role.LEADER;
    CompletableFuture<CommandResult> result = leader.execute(member, command);
    limit.watch(result);
    CompletableFuture<CommandResult> inTime = result.exceptionally(Store::late);
    return leads
        ? inTime
        : inTime.thenCompose(
            end ->
                end instanceof CommandResult.Executed(long index, byte[] _)
                    ? executedHere(member, index, whenBehind).thenApply(_ -> end)
                    : CompletableFuture.completedFuture(end));
  }

  /** Completes when this member has executed what its leader has answered. */
  public CompletableFuture<Long> executedHere(
      RaftMember member, long index, WhenBehind whenBehind) {
    // A removed member executes nothing more, and has nothing to wait for.
    CompletableFuture<Long> executed =
        member.status().role() == Role.RETIRED
            ? CompletableFuture.completedFuture(index)
            : member.awaitExecuted(index);
    if (executed.isDone()) {
      return executed;
    }
    return switch (whenBehind) {
      case FAIL -> {
        limit.watch(executed);
        yield executed;
      }
      case ANSWER -> {
        lag.watch(executed);
        yield executed.exceptionally(_ -> index);
      }
    };
  }

  private static CommandResult late(Throwable failure) {
    requireTimeout(failure);
    return new CommandResult.Unknown(
        "the write was not committed within %d ms; it may still be committed"
            .formatted(TIMEOUT_MILLIS));
  }

  private static ReadResult unconfirmed(Throwable failure) {
    requireTimeout(failure);
    return new NotNow(NotNow.Why.NOT_LEADING, "no majority has confirmed the leader in time");
  }

  /** Throws what failed, unless only time is up. */
  private static void requireTimeout(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (!(cause instanceof TimeoutException)) {
      throw new CompletionException(cause);
    }
  }

  /**
   * Waits until this member's state may answer a linearizable read.
   *
   * @param lease trust the leader's lease in place of a quorum round
   */
  public CompletableFuture<ReadResult> readable(boolean lease) {
    if (node.member().isEmpty()) {
      return CompletableFuture.completedFuture(noMember());
    }
    CompletableFuture<ReadResult> readable = reads.await(node.member().get(), lease);
    limit.watch(readable);
    return readable.exceptionally(Store::unconfirmed);
  }

  private NotNow noMember() {
    return new NotNow(
        NotNow.Why.NOT_LEADING,
        node.self().name() + " belongs to no cluster yet: try a member of the cluster");
  }

  @Override
  public void close() {
    limit.close();
    lag.close();
  }
}
