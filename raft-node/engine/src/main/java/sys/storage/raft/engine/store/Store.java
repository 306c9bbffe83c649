package sys.storage.raft.engine.store;

import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.LocalOperations;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RaftNode;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.store.lease.Lessor;

/**
 * Executes commands and makes reads linearizable, on any member. A follower sends a command to the
 * leader, and answers only after the follower itself has executed the command too. The next read or
 * watch on that follower therefore sees the write.
 *
 * <p>Each method makes one attempt, and refuses if the leader cannot be reached. {@link #retries}
 * repeats refused attempts. Thread-safe.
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

  private static final long KEEP_LINK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final RetryableRefusal LOW_LEVEL =
      new RetryableRefusal(
          RetryableRefusal.Why.NOT_LEADING,
          "the cluster has not reached feature level " + FeatureLevel.LOWEST);

  private final RaftNode node;
  private final Scheduler scheduler;
  private final MemoryAccount account;
  private final Lessor.Leases leases;
  private final Lessor lessor;
  private final RouteFinder routes;
  private final LeaderActivity activity;
  private final LeaderWaits waits;
  private final LeaderService asLeader;
  private final ReadBarrier reads;
  private final TimeoutSweeper catchUp;
  private final TimeoutSweeper lag;
  private final AtomicLong lastApplied = new AtomicLong();
  private volatile boolean refusesForwarded;
  private volatile boolean closed;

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

  /** Creates a store. {@link #start} starts its periodic work. */
  public Store(
      RaftNode node,
      LeaderAccess access,
      Lessor.Leases leases,
      Queries queries,
      Scheduler scheduler,
      MemoryAccount account) {
    this.node = node;
    this.scheduler = scheduler;
    this.account = account;
    this.leases = leases;
    this.lessor = new Lessor(leases, scheduler);
    this.routes = new RouteFinder(access);
    this.activity = new LeaderActivity(routes, scheduler);
    this.waits = new LeaderWaits(node, scheduler, () -> executesLong() || leaderExecutesLong());
    this.asLeader = new LeaderService(leases, lessor, queries, waits, account);
    this.catchUp =
        new TimeoutSweeper(scheduler, TIMEOUT_MILLIS, () -> hasAdvanced() || executesLong());
    this.lag = new TimeoutSweeper(scheduler, LAG_MILLIS, () -> false);
    this.reads = new ReadBarrier(node, routes, scheduler, waits, lag, catchUp);
  }

  /**
   * Starts to expire leases while this member leads, and otherwise to keep a link to the leader.
   */
  public void start() {
    every(Lessor.LOOK_NANOS, lessor::tick);
    every(KEEP_LINK_NANOS, this::keepLink);
  }

  private void every(long nanos, Consumer<RaftMember> look) {
    scheduler.whileTrue(
        nanos,
        () -> {
          node.member().filter(_ -> !closed).ifPresent(look);
          return !closed;
        });
  }

  /** Connects in advance, so that the next request need not wait for a handshake. */
  private void keepLink(RaftMember member) {
    if (member.status().role() != Role.RETIRED) {
      var _ = routes.find(member);
    }
  }

  private boolean executesLong() {
    return node.member().filter(RaftMember::executesLong).isPresent();
  }

  private boolean leaderExecutesLong() {
    node.member().ifPresent(activity::poll);
    return activity.executesLong();
  }

  /** Returns whether this member has applied entries since the previous call. */
  private boolean hasAdvanced() {
    long applied = node.member().map(member -> member.status().appliedIndex()).orElse(0L);
    return lastApplied.getAndSet(applied) < applied;
  }

  /** Returns how a request can reach the leader now. Starts connecting if there is no link. */
  public Route route() {
    return node.member().map(routes::find).orElseGet(Route.Unreachable::new);
  }

  /**
   * Returns whether this member lags or was removed. A linearizable read should then be a {@link
   * #query}, because {@link #readable} would probably fail.
   */
  public boolean isBehind() {
    return node.member().filter(reads::isBehind).isPresent();
  }

  public NodeView node() {
    return node;
  }

  public MemoryAccount account() {
    return account;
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
    if (route() instanceof Route.Linked route) {
      byte[] id = requestId.getBytes(StandardCharsets.US_ASCII);
      var _ = route.link().ask(ForwardedRequest.Kind.REQUEST_ID, id, Runnable::run);
    }
  }

  /**
   * Prepares to repeat a request while the cluster has no leader, or while its leader is
   * overloaded. The caller makes the first attempt itself, and passes it to {@link Retries#after}.
   *
   * @param leaderWait how long the request waits for a leader. The first change of leader restarts
   *     this time
   * @param attempt makes a further attempt, as a task of the scheduler
   * @param refusal returns why an attempt was refused, or empty if it must not be repeated
   */
  public <T> Retries<T> retries(
      Duration leaderWait,
      Supplier<CompletableFuture<T>> attempt,
      Function<Throwable, Optional<RetryableRefusal.Why>> refusal) {
    return new Retries<>(scheduler, waits::leaderTerm, leaderWait, attempt, refusal);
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
    return execute(route(), command, whenBehind, eventLoop, result -> result);
  }

  /**
   * Has the leader execute a command whose reply may be large.
   *
   * @param route what {@link #route} has just returned for this command
   * @param receive converts the result as soon as it arrives, and must neither block nor throw. No
   *     reply therefore stays on the heap while a follower waits to execute the command
   */
  public <T> CompletableFuture<T> execute(
      Route route,
      byte[] command,
      WhenBehind whenBehind,
      Executor eventLoop,
      Function<CommandResult, T> receive) {
    if (node.member().isEmpty()) {
      return CompletableFuture.completedFuture(receive.apply(noMember()));
    }
    RaftMember member = node.member().get();
    return switch (route) {
      case Route.Local(long term) ->
          waits
              .forWrite(term, asLeader.execute(member, command, leases.grantedBy(command)))
              .thenApply(receive);
      case Route.Linked _ when member.featureLevel() < FeatureLevel.LOWEST ->
          // A leader of the previous release does not check that the command fits the level.
          CompletableFuture.completedFuture(receive.apply(LOW_LEVEL));
      case Route.Linked linked ->
          afterOwnExecution(
              waits
                  .forWrite(linked.term(), forward(member, linked, command, eventLoop))
                  .thenApply(end -> Received.of(learned(linked, end), receive)),
              command.length,
              whenBehind);
      case Route.Unreachable _ ->
          CompletableFuture.completedFuture(receive.apply(RouteFinder.UNREACHABLE));
    };
  }

  private static CompletableFuture<CommandResult> forward(
      RaftMember member, Route.Linked route, byte[] command, Executor eventLoop) {
    return route
        .link()
        .ask(ForwardedRequest.Kind.EXECUTE, command, eventLoop)
        .thenApply(answer -> {
          if (answer.status() == ForwardedResponse.Status.EXECUTED) {
            // The follower need not wait for the leader's next message to execute the command.
            member.post(new Event.KnownCommitted(answer.index(), answer.term()));
          }
          return answer.toCommand();
        });
  }

  private CommandResult learned(Route.Linked route, CommandResult result) {
    routes.learn(route.leader(), result);
    return result;
  }

  private <T> CompletableFuture<T> afterOwnExecution(
      CompletableFuture<Received<T>> result, int commandBytes, WhenBehind whenBehind) {
    if (whenBehind == WhenBehind.ANSWER && commandBytes > Payload.TINY_BYTES) {
      chargeUntilExecuted(commandBytes, result.thenApply(Received::index));
    }
    return result.thenCompose(end ->
        end.index() == 0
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
      var _ =
          index
              .thenCompose(it -> executedHere(it, WhenBehind.FAIL))
              .whenComplete((_, _) -> backlog.close());
    }
  }

  /**
   * Has the leader reset a lease to its full TTL. The renewals of one pass of the event loop share
   * a frame and a confirmation of the leader.
   *
   * @return a refusal, or the reply with a {@code LeaseKeepAliveResponse}; never an unknown outcome
   */
  public CompletableFuture<CommandResult> renew(Caller caller, long id, Executor eventLoop) {
    return askRepeatable(
        leader -> asLeader.renew(leader, caller, id, eventLoop),
        link ->
            link.ask(
                ForwardedRequest.Kind.RENEW,
                CommandWithCaller.encode(caller, Longs.toByteArray(id)),
                eventLoop));
  }

  /**
   * Has the leader answer an encoded query from its state.
   *
   * @return a refusal, or the reply of {@link Queries#answer}; never an unknown outcome
   */
  public CompletableFuture<CommandResult> query(byte[] query) {
    return query(query, Runnable::run);
  }

  /** Like {@link #query(byte[])}. The queries of one pass of the event loop share a frame. */
  public CompletableFuture<CommandResult> query(byte[] query, Executor eventLoop) {
    return askRepeatable(
        leader -> asLeader.query(leader, query, false),
        link -> link.ask(ForwardedRequest.Kind.QUERY, query, eventLoop));
  }

  /** Answers a query on this member. A follower refuses a query that must be linearizable. */
  public CompletableFuture<CommandResult> queryHere(byte[] query) {
    return asLeader.query(running(), query, false);
  }

  private CompletableFuture<CommandResult> askRepeatable(
      Function<RaftMember, CompletableFuture<CommandResult>> local,
      Function<LeaderAccess.Link, CompletableFuture<ForwardedResponse>> remote) {
    if (node.member().isEmpty()) {
      return CompletableFuture.completedFuture(noMember());
    }
    RaftMember member = running();
    return switch (routes.find(member)) {
      case Route.Local(long term) -> waits.forRepeatable(term, local.apply(member));
      case Route.Linked linked ->
          waits
              .forRepeatable(
                  linked.term(),
                  remote.apply(linked.link()).thenApply(ForwardedResponse::toCommand))
              .thenApply(result -> learned(linked, result));
      case Route.Unreachable _ -> CompletableFuture.completedFuture(RouteFinder.UNREACHABLE);
    };
  }

  /** Refuses further writes of other members, so that none is in progress when this one stops. */
  public void refuseForwarded() {
    refusesForwarded = true;
  }

  /**
   * Answers a request that another member has sent to this member as its leader. The request is
   * never forwarded again.
   *
   * @param starter lets the requests of one frame share a confirmation of the leader
   */
  public CompletableFuture<ForwardedResponse> answer(ForwardedRequest request, Executor starter) {
    if (refusesForwarded && request.kind() == ForwardedRequest.Kind.EXECUTE) {
      var refusal =
          new RetryableRefusal(
              RetryableRefusal.Why.STOPPING,
              node.self().name() + " is shutting down: try another member");
      return CompletableFuture.completedFuture(ForwardedResponse.of(request.id(), refusal));
    }
    return node.member().isEmpty()
        ? CompletableFuture.completedFuture(ForwardedResponse.of(request.id(), noMember()))
        : asLeader.answer(running(), request, starter);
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
  private CompletableFuture<Long> executedHere(long index, WhenBehind whenBehind) {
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
    return reads.await(running(), lease, eventLoop);
  }

  private RetryableRefusal noMember() {
    return new RetryableRefusal(
        RetryableRefusal.Why.NOT_LEADING,
        node.self().name() + " belongs to no cluster yet: try a member of the cluster");
  }

  @Override
  public void close() {
    closed = true;
  }
}
