package sys.storage.harness.simulation.world.node;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.store.ForwardedRequest;
import sys.storage.raft.engine.store.ForwardedResponse;
import sys.storage.raft.engine.store.LeaderAccess;
import sys.storage.raft.engine.store.Retries;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.engine.store.lease.RenewalResult;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.ResponseHeader;

/**
 * The API of a simulated process. Like the server's APIs, it is a thin layer on the real {@link
 * Store}.
 */
public final class SimulatedStore {

  /** Fixed, so that a run does not depend on the JVM's heap. */
  private static final ProcessLimits LIMITS =
      new ProcessLimits(1L << 30, 1L << 30, 1L << 30, 1 << 16);

  private final RaftNode node;
  private final Life life;
  private final RegisterMachine state;
  private final Store store;

  SimulatedStore(
      RaftNode node, RegisterMachine state, LeaderAccess access, Life life, LocalClock clock) {
    this.node = node;
    this.life = life;
    this.state = state;
    this.store =
        new Store(
            node,
            access,
            new RegisterLeases(state.leases()),
            (leader, _, query, _) -> readAfter(leader.readable(false, Runnable::run), query[0]),
            new SimulatedScheduler(life, clock),
            new MemoryAccount(LIMITS, Storage.ROOT, MemoryAccount.PATIENCE));
  }

  void start() {
    store.start();
  }

  /**
   * Has the leader execute a command.
   *
   * @param leaderWait how long refused attempts are repeated
   */
  public void execute(Command command, Duration leaderWait, Consumer<CommandResult> answer) {
    byte[] encoded = command.encode();
    retry(leaderWait, () -> store.execute(encoded, Store.WhenBehind.FAIL), answer);
  }

  /**
   * Reads a register linearizably.
   *
   * @param answer receives empty if the read was refused
   */
  public void read(
      int key, boolean lease, Duration leaderWait, Consumer<Optional<Reading>> answer) {
    retry(
        leaderWait,
        () ->
            store.isBehind()
                ? store.query(new byte[] {(byte) key})
                : readAfter(readable(key, lease), key),
        result -> answer.accept(replyOf(result).map(Reading::decode)));
  }

  /**
   * Few runs bring a stale leader the request of a follower with which it is no quorum. For half of
   * the keys, a leader is therefore its own witness, which must confirm just as little.
   */
  private CompletableFuture<ReadResult> readable(int key, boolean lease) {
    RaftMember member = node.member().orElse(null);
    if (lease || key % 2 == 0 || member == null || member.status().role() != Role.LEADER) {
      return store.readable(lease);
    }
    return member.readableFor(member.witness());
  }

  private CompletableFuture<CommandResult> readAfter(
      CompletableFuture<ReadResult> barrier, int key) {
    return barrier.thenApply(result ->
        result instanceof RetryableRefusal refusal
            ? refusal
            : new CommandResult.Executed(
                0, new Reading(state.read(key), state.appliedIndex()).encode()));
  }

  /**
   * Resets a lease to its full TTL.
   *
   * @param attempts observes each attempt when it begins
   */
  public void renew(
      long id, Duration leaderWait, Consumer<Future<?>> attempts, Consumer<RenewalResult> answer) {
    retry(
        leaderWait,
        () -> {
          CompletableFuture<CommandResult> attempt =
              store.renew(Caller.ANONYMOUS, id, Runnable::run);
          attempts.accept(attempt);
          return attempt;
        },
        result ->
            answer.accept(
                replyOf(result)
                    .map(SimulatedStore::renewal)
                    .orElseGet(RenewalResult.NotLeading::new)));
  }

  private static RenewalResult renewal(byte[] reply) {
    try {
      long seconds =
          EtcdCommand.response(
                  reply, LeaseKeepAliveResponse.parser(), ResponseHeader.getDefaultInstance())
              .getTTL();
      return seconds > 0 ? new RenewalResult.Renewed(seconds) : new RenewalResult.Over();
    } catch (EtcdFailure denied) {
      throw new IllegalStateException("a renewal was denied", denied);
    }
  }

  private static Optional<byte[]> replyOf(CommandResult result) {
    return result instanceof CommandResult.Executed executed
        ? Optional.of(executed.reply())
        : Optional.empty();
  }

  /** Answers a request that has arrived on the peer port. */
  void answer(ForwardedRequest request, Consumer<ForwardedResponse> answer) {
    deliver(store.answer(request, Runnable::run), answer);
  }

  private void retry(
      Duration leaderWait,
      Supplier<CompletableFuture<CommandResult>> attempt,
      Consumer<CommandResult> answer) {
    Supplier<CompletableFuture<CommandResult>> atLeader =
        () -> attempt.get().thenApply(SimulatedStore::requireLeader);
    Retries<CommandResult> retries =
        store.retries(
            leaderWait,
            atLeader,
            failure ->
                failure instanceof NoLeader
                    ? Optional.of(NoLeader.REFUSAL.why())
                    : Optional.empty());
    deliver(retries.after(atLeader.get()).exceptionally(SimulatedStore::resultOf), answer);
  }

  private static CommandResult requireLeader(CommandResult result) {
    if (result instanceof RetryableRefusal refusal
        && refusal.why() == RetryableRefusal.Why.NOT_LEADING) {
      throw new NoLeader();
    }
    return result;
  }

  private static CommandResult resultOf(Throwable failure) {
    if (failure instanceof NoLeader) {
      return NoLeader.REFUSAL;
    }
    if (failure.getCause() instanceof TimeoutException) {
      return new CommandResult.Unknown("this member has not executed the command in time");
    }
    throw new CompletionException(failure);
  }

  /** Throws any failure in an event of its own, because the future would swallow a violation. */
  private <T> void deliver(CompletableFuture<T> result, Consumer<T> answer) {
    var _ =
        result
            .thenAccept(answer)
            .whenComplete((_, failure) -> {
              if (failure != null) {
                life.after(0, () -> rethrow(failure));
              }
            });
  }

  private static void rethrow(Throwable failure) {
    throw failure.getCause() instanceof RuntimeException cause
        ? cause
        : new IllegalStateException(failure);
  }

  /** Fails an attempt that may be repeated. Has no stack trace, because a run throws thousands. */
  private static final class NoLeader extends CompletionException {
    private static final long serialVersionUID = 1;
    private static final RetryableRefusal REFUSAL =
        new RetryableRefusal(RetryableRefusal.Why.NOT_LEADING, "no leader took the request");

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }
}
