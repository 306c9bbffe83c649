package sys.storage.raft.node.store;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.LocalOperations;
import sys.storage.raft.node.member.NodeView;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.member.ReadResult;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.memory.MemoryPool.Reservation;
import sys.storage.raft.node.memory.Payload;
import sys.storage.raft.node.memory.Share;

/**
 * Executes commands and makes reads linearizable, on any member. A follower sends a command to the
 * leader, and answers only after the follower itself has executed the command too. The next read or
 * watch on that follower therefore sees the write. Thread-safe.
 */
public final class Store implements AutoCloseable {

  /** How long a client waits for the outcome of a request; see {@link TimeoutSweeper}. */
  public static final long TIMEOUT_MILLIS = 5_000;

  private static final long LAG_MILLIS = 1_000;

  /**
   * A forwarded write counts as this multiple of its size, up to that fraction of the share. With
   * the default heap, a follower's own writes then put it at most a few megabytes behind.
   */
  private static final int FORWARDED_WEIGHT = 8;

  /** Leaves room for small requests. */
  private static final double FORWARDED_FILL = 0.9;

  private final RaftNode node;
  private final LeaderAccess leader;
  private final MemoryAccount account;
  private final ReadBarrier reads;
  private final AtomicLong lastApplied = new AtomicLong();
  private final TimeoutSweeper limit;
  private final TimeoutSweeper catchUp;
  private final TimeoutSweeper lag = new TimeoutSweeper(LAG_MILLIS, () -> false);

  /**
   * What a follower does when the leader has executed a write, but the follower lags too far behind
   * to execute the write soon.
   */
  public enum WhenBehind {
    /** Answers after one second, even though a local read may not see the write yet. */
    ANSWER,
    /**
     * Waits while the follower catches up. Fails with a {@link TimeoutException}, as etcd does,
     * when the follower has applied nothing for {@link Store#TIMEOUT_MILLIS}.
     */
    FAIL
  }

  public Store(RaftNode node, LeaderAccess leader, MemoryAccount account) {
    this.account = account;
    this.node = node;
    this.leader = leader;
    this.limit = new TimeoutSweeper(TIMEOUT_MILLIS, () -> executesLong() || leaderExecutesLong());
    this.catchUp = new TimeoutSweeper(TIMEOUT_MILLIS, () -> hasAdvanced() || executesLong());
    this.reads = new ReadBarrier(node, leader, lag);
  }

  private boolean executesLong() {
    return node.member().filter(RaftMember::executesLong).isPresent();
  }

  private boolean leaderExecutesLong() {
    return node.member().filter(leader::leaderExecutesLong).isPresent();
  }

  /** Returns whether this member has applied entries since the previous call. */
  private boolean hasAdvanced() {
    long applied = node.member().map(member -> member.status().appliedIndex()).orElse(0L);
    return lastApplied.getAndSet(applied) < applied;
  }

  /**
   * Returns whether {@link #execute} can be used, which requires that this member leads or is
   * connected to the leader. If there is no connection, this call starts opening one.
   */
  public boolean takesCommands() {
    return node.member().filter(leader::isReady).isPresent();
  }

  /**
   * Starts connecting to the leader if necessary, so that a later command need not wait. An open
   * connection gets a request, because only sending reveals that a connection has broken.
   */
  public void connect() {
    var unused = takesCommands() && leaderExecutesLong();
  }

  public NodeView node() {
    return node;
  }

  /** Returns the operations of this member itself. The node must have joined a cluster. */
  public LocalOperations local() {
    return running();
  }

  private RaftMember running() {
    return node.member().orElseThrow();
  }

  /** Lets the leader log the id of the request that follows. Does nothing on the leader. */
  public void announce(String requestId) {
    node.member().ifPresent(member -> leader.announce(member, requestId));
  }

  /**
   * Repeats a request while the cluster has no leader, or while its leader is overloaded. The first
   * attempt runs on the calling thread, and each later one on a virtual thread.
   *
   * @param leaderWait how long the request waits for a leader
   * @param refusal returns why an attempt was refused, or empty if it must not be repeated
   * @return the outcome of the last attempt
   */
  public <T> CompletableFuture<T> retry(
      Duration leaderWait,
      Supplier<CompletableFuture<T>> attempt,
      Function<Throwable, Optional<RetryableRefusal.Why>> refusal) {
    return new Retries<>(System.nanoTime(), leaderWait, attempt, refusal).run();
  }

  /** Returns whether {@link #readable} can be used. */
  public boolean answersReads() {
    return node.member().filter(reads::areHere).isPresent();
  }

  /**
   * Has the leader execute a command.
   *
   * @param command the encoded command, which must name its user if authentication is enabled
   */
  public CompletableFuture<CommandResult> execute(byte[] command, WhenBehind whenBehind) {
    return execute(command, whenBehind, Runnable::run);
  }

  /**
   * Has the leader execute a command that an event loop has read from a client.
   *
   * @param eventLoop a follower sends the command to the leader in a task of this loop. The loop
   *     first reads the other requests that have arrived, so they all share one system call and one
   *     wake-up of the leader
   */
  public CompletableFuture<CommandResult> execute(
      byte[] command, WhenBehind whenBehind, Executor eventLoop) {
    return execute(command, whenBehind, eventLoop, result -> result);
  }

  /**
   * Has the leader execute a command whose reply may be large.
   *
   * @param receive converts the result as soon as it arrives, and must neither block nor throw. No
   *     reply therefore stays on the heap while a follower waits to execute the command
   */
  public <T> CompletableFuture<T> execute(
      byte[] command,
      WhenBehind whenBehind,
      Executor eventLoop,
      Function<CommandResult, T> receive) {
    if (node.member().isEmpty()) {
      return CompletableFuture.completedFuture(receive.apply(noMember()));
    }
    RaftMember member = node.member().get();
    boolean leads = member.status().role() == Role.LEADER;
    CompletableFuture<Received<T>> result =
        leader.execute(member, command, eventLoop).thenApply(end -> Received.of(end, receive));
    limit.watch(result);
    if (!leads && whenBehind == WhenBehind.ANSWER && command.length > Payload.TINY_BYTES) {
      chargeUntilExecuted(command.length, result.thenApply(Received::index));
    }
    return result
        .exceptionally(failure -> Received.of(late(failure), receive))
        .thenCompose(
            end ->
                leads || end.index() == 0
                    ? CompletableFuture.completedFuture(end.value())
                    : executedHere(end.index(), whenBehind).thenApply(_ -> end.value()));
  }

  /**
   * Counts a write as a request in progress until this follower has executed it, even if its client
   * has the answer earlier. The follower would otherwise forward writes faster than it executes
   * them, and fall further and further behind.
   */
  private void chargeUntilExecuted(long bytes, CompletableFuture<Long> index) {
    Reservation backlog = account.newReservation(Share.REQUESTS);
    long most = account.pool(Share.REQUESTS).limitBytes() / FORWARDED_WEIGHT;
    if (backlog.tryCharge(Math.min(FORWARDED_WEIGHT * bytes, most), FORWARDED_FILL)) {
      var unused =
          index
              .thenCompose(it -> executedHere(it, WhenBehind.FAIL))
              .whenComplete((_, _) -> backlog.close());
    }
  }

  /** Times out a call that the leader handles. The leader's own timeout expires first. */
  public void timeOutForwarded(CompletableFuture<?> call) {
    limit.watch(call, TimeUnit.SECONDS.toNanos(2));
  }

  /** Returns whether {@link #renew} can be used, which requires a remote leader that offers it. */
  public boolean forwardsRenewals() {
    return node.member().filter(leader::forwardsRenewals).isPresent();
  }

  /** Has the remote leader renew a lease; see {@link LeaderAccess#renew}. */
  public CompletableFuture<CommandResult> renew(byte[] renewal, Executor eventLoop) {
    CompletableFuture<CommandResult> result = leader.renew(running(), renewal, eventLoop);
    limit.watch(result);
    return result.exceptionally(Store::late);
  }

  /** Sets what this member does, as the leader, with the renewals that other members send. */
  public void answerRenewals(Renewals renewals) {
    leader.answerRenewals(renewals);
  }

  /**
   * @param index the command's log index, or 0 if the command was not executed
   */
  private record Received<T>(long index, T value) {

    private static <T> Received<T> of(CommandResult result, Function<CommandResult, T> receive) {
      long index = result instanceof CommandResult.Executed executed ? executed.index() : 0;
      return new Received<>(index, receive.apply(result));
    }
  }

  /** Completes when this member has executed the log up to an index that the leader reported. */
  public CompletableFuture<Long> executedHere(long index, WhenBehind whenBehind) {
    RaftMember member = running();
    // A removed member executes no more entries, so waiting would be pointless.
    CompletableFuture<Long> executed =
        member.status().role() == Role.RETIRED
            ? CompletableFuture.completedFuture(index)
            : member.awaitExecuted(index);
    if (executed.isDone()) {
      return executed;
    }
    return switch (whenBehind) {
      case FAIL -> {
        catchUp.watch(executed);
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
    return new RetryableRefusal(
        RetryableRefusal.Why.NOT_LEADING, "no majority has confirmed the leader in time");
  }

  /** Rethrows any failure other than a timeout. */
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
   * Waits until this member's state is fresh enough for a linearizable read.
   *
   * @param lease whether to trust the leader's lease instead of having a majority confirm the
   *     leader
   */
  public CompletableFuture<ReadResult> readable(boolean lease) {
    return readable(lease, Runnable::run);
  }

  /** Like {@link #readable(boolean)}. The reads of one pass of the event loop share a round. */
  public CompletableFuture<ReadResult> readable(boolean lease, Executor eventLoop) {
    return current(lease, eventLoop)
        .thenApply(read -> node.member().map(it -> it.admission().admit(read)).orElse(read));
  }

  /**
   * Returns whether this member has its cluster's latest state. Blocks for up to a second. A caller
   * that sees no new writes uses this check to tell an idle cluster from a member that is cut off
   * from its cluster.
   */
  public boolean isCurrent() throws InterruptedException {
    try {
      return current(false).get(LAG_MILLIS, TimeUnit.MILLISECONDS) instanceof ReadResult.Ready;
    } catch (ExecutionException | TimeoutException _) {
      return false;
    }
  }

  /**
   * Waits until this member has its own cluster's latest state. Unlike {@link #readable}, this
   * method also succeeds in a standby cluster, whose latest state may be behind that of the primary
   * cluster.
   */
  public CompletableFuture<ReadResult> current(boolean lease) {
    return current(lease, Runnable::run);
  }

  private CompletableFuture<ReadResult> current(boolean lease, Executor eventLoop) {
    if (node.member().isEmpty()) {
      return CompletableFuture.completedFuture(noMember());
    }
    CompletableFuture<ReadResult> readable = reads.await(node.member().get(), lease, eventLoop);
    limit.watch(readable);
    return readable.exceptionally(Store::unconfirmed);
  }

  private RetryableRefusal noMember() {
    return new RetryableRefusal(
        RetryableRefusal.Why.NOT_LEADING,
        node.self().name() + " belongs to no cluster yet: try a member of the cluster");
  }

  @Override
  public void close() {
    limit.close();
    catchUp.close();
    lag.close();
  }
}
