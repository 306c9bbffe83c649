package sys.storage.raft.server.http.api;

import com.google.common.base.Throwables;
import io.javalin.http.Context;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.admin.problem.ProblemException;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.resources.memory.ProcessLimits;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Route;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.server.http.RequestId;
import sys.storage.raft.server.http.RequestLog;
import sys.storage.raft.server.http.RequestParser;
import sys.storage.raft.server.peers.transport.PeerAddresses;

/**
 * Runs an HTTP request on the {@link Route} that the {@link Store} chooses. While there is no
 * route, the request waits briefly for an election or a connection.
 */
final class LeaderRouter {

  /**
   * How long a request waits for a leader. This is longer than an election takes with the default
   * election timeout. The client's own retries cover longer outages.
   */
  private static final Duration LEADER_WAIT = Duration.ofMillis(1_500);

  /** The limit on pending operations: one per connection. */
  private static final int MAX_OPERATIONS = ProcessLimits.ofThisProcess().connectionsPerPort();

  private static final String REASON = "X-Raft-Reason";

  private final NodeView node;
  private final ReadableState state;
  private final PeerAddresses addresses;
  private final Store store;
  private final BlockingStore blockingStore;
  private final Semaphore slots = new Semaphore(MAX_OPERATIONS);

  /**
   * @param state this node's state machine, which is empty until the node joins a cluster
   */
  LeaderRouter(
      NodeView node,
      ReadableState state,
      PeerAddresses addresses,
      Store store,
      BlockingStore blockingStore) {
    this.node = node;
    this.state = state;
    this.addresses = addresses;
    this.store = store;
    this.blockingStore = blockingStore;
  }

  /** An operation that needs the leader; it writes the response. */
  @FunctionalInterface
  interface Operation {
    void run() throws RefusedException;
  }

  /** Answers a read; writes the response. */
  @FunctionalInterface
  interface Reading {
    /**
     * @param stale whether the member may lack the latest writes
     */
    void answer(KeyReader keys, boolean stale) throws RefusedException;
  }

  /**
   * Reads with the requested consistency: locally if this member can guarantee it, otherwise at the
   * leader.
   */
  void read(Context ctx, Reading reading) {
    // An intermediate cache would break the consistency guarantee.
    ctx.header("Cache-Control", "no-store");
    switch (RequestParser.consistency(ctx)) {
      case LOCAL -> readStale(ctx, reading);
      case LINEARIZABLE -> readFresh(ctx, reading, false);
      case LEASE -> readFresh(ctx, reading, true);
    }
  }

  private void readFresh(Context ctx, Reading reading, boolean lease) {
    route(ctx, false, () -> reading.answer(freshKeys(ctx, lease), false));
  }

  /** Returns a reader that sees every acknowledged write. */
  KeyReader freshKeys(Context ctx, boolean lease) throws RefusedException {
    if (store.isBehind() && store.route().isOpen()) {
      return new KeyReader.AtLeader(ctx, blockingStore);
    }
    blockingStore.awaitReadable(lease);
    return new KeyReader.Local(ctx, state);
  }

  /**
   * Reads this member's state as it is. Only a removed member asks the leader instead, because its
   * state is no longer updated.
   */
  private void readStale(Context ctx, Reading reading) {
    if (present().status().role() == Role.RETIRED) {
      route(ctx, false, () -> reading.answer(freshKeys(ctx, false), true));
      return;
    }
    try {
      reading.answer(new KeyReader.Local(ctx, state), true);
    } catch (RefusedException impossible) {
      throw new IllegalStateException("a local read has asked the leader", impossible);
    }
  }

  /** Returns the member that takes this member's writes now. */
  MemberId leader() throws RefusedException {
    return switch (store.route()) {
      case Route.Local _ -> node.self();
      case Route.Linked route -> route.leader();
      case Route.Unreachable _ -> throw noAnswer();
    };
  }

  /**
   * Runs the operation on the leader.
   *
   * @param changesState whether the request is a write. If the response to a write is lost, the
   *     outcome of the write is unknown
   */
  void route(Context ctx, boolean changesState, Operation operation) {
    if (!slots.tryAcquire()) {
      throw ProblemException.retryLater(
          Problem.OVERLOADED,
          "Overloaded",
          "%d operations are pending at %s, which is the limit: retry later"
              .formatted(MAX_OPERATIONS, node.self().name()));
    }
    try {
      routeAdmitted(ctx, changesState, operation);
    } finally {
      slots.release();
    }
  }

  private void routeAdmitted(Context ctx, boolean changesState, Operation operation) {
    try {
      retry(LEADER_WAIT, changesState, () -> attempt(ctx, operation));
    } catch (RefusedException _) {
      // member() throws a more specific error if this member was removed.
      throw member()
          .status()
          .leader()
          .filter(it -> !it.equals(node.self()))
          .map(this::unreachable)
          .orElseGet(() -> elsewhere(Optional.empty()));
    }
  }

  /** Runs a write without waiting for a leader. */
  void writeHere(Context ctx, Operation write) throws RefusedException {
    retry(Duration.ZERO, true, () -> runHere(ctx, write));
  }

  /**
   * @throws RefusedException if no leader has taken the request in time
   */
  private void retry(
      Duration leaderWait, boolean changesState, Supplier<CompletableFuture<Boolean>> attempt)
      throws RefusedException {
    try {
      store
          .retries(
              leaderWait,
              attempt,
              failure ->
                  failure instanceof RefusedException refused
                          && (changesState || !refused.isOverload())
                      ? Optional.of(refused.why())
                      : Optional.empty())
          .after(attempt.get())
          .join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof RefusedException refused)) {
        Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
        throw e;
      }
      if (refused.isOverload()) {
        throw ProblemException.retryLater(
            Problem.OVERLOADED, "Overloaded", String.valueOf(refused.getMessage()));
      }
      throw refused;
    }
  }

  /** Blocks, and returns a future that is done. */
  private CompletableFuture<Boolean> attempt(Context ctx, Operation operation) {
    boolean mayForward = !RequestParser.flag(ctx, KvHeaders.NO_FORWARD);
    CoreStatus status = (mayForward ? present() : member()).status();
    Route route = store.route();
    if (!mayForward && !(route instanceof Route.Local)) {
      throw elsewhere(status.leader().map(addresses::client));
    }
    return route.isOpen() ? runHere(ctx, operation) : CompletableFuture.failedFuture(noAnswer());
  }

  private static RefusedException noAnswer() {
    return new RefusedException(RetryableRefusal.Why.NOT_LEADING, "no leader has answered");
  }

  private CompletableFuture<Boolean> runHere(Context ctx, Operation operation) {
    if (RequestLog.isOn()) {
      store.announce(RequestId.of(ctx));
    }
    ctx.removeHeader(REASON); // An earlier attempt may have been refused.
    try {
      operation.run();
      return CompletableFuture.completedFuture(true);
    } catch (RefusedException refused) {
      if (!refused.isOverload()) {
        ctx.header(REASON, String.valueOf(refused.getMessage()));
      }
      return CompletableFuture.failedFuture(refused);
    }
  }

  /**
   * Returns the local member.
   *
   * @throws ProblemException if the node belongs to no cluster yet, or was removed from its cluster
   */
  MemberView member() {
    MemberView member = present();
    if (member.status().role() == Role.RETIRED) {
      throw ProblemException.retryLater(
          Problem.REMOVED_NODE,
          "Removed node",
          node.self().name()
              + " was removed from the cluster: send the request to a current member");
    }
    return member;
  }

  boolean isDistrusted() {
    return node.distrust().isPresent();
  }

  BlockingStore blockingStore() {
    return blockingStore;
  }

  /** Returns the local state machine, which is empty until the node joins a cluster. */
  ReadableState state() {
    return state;
  }

  /** Returns the local member, even if it has been removed. */
  MemberView present() {
    return node.view()
        .orElseThrow(() ->
            ProblemException.retryLater(
                Problem.BLANK_NODE,
                "Blank node",
                node.inactive()
                    .map(data -> data.text(node.self()))
                    .orElse(
                        node.self().name()
                            + " belongs to no cluster yet: send the request to a current"
                            + " member")));
  }

  private ProblemException unreachable(MemberId leader) {
    return ProblemException.noLeader(
        "%s got no answer from the leader %s on its peer port: retry, or ask another member"
            .formatted(node.self().name(), leader.name()));
  }

  private ProblemException elsewhere(Optional<URI> leader) {
    String name = node.self().name();
    return leader
        .map(uri -> ProblemException.notLeader(name + " is not the leader: ask " + uri, "" + uri))
        .orElseGet(() ->
            ProblemException.noLeader(
                name + " has no known leader: an election may be in progress"));
  }
}
