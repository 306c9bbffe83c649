package sys.storage.raft.node.api;

import com.google.common.base.Throwables;
import io.javalin.http.Context;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.http.RequestId;
import sys.storage.raft.node.http.RequestLog;
import sys.storage.raft.node.http.RequestParser;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.member.NodeView;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.memory.ProcessLimits;
import sys.storage.raft.node.problem.ProblemException;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.transport.PeerAddresses;

/**
 * Decides where a request runs. The request runs on this member if the {@link Store} can carry it
 * out, which requires that this member leads or is connected to the leader. Otherwise the router
 * forwards the request to the leader's HTTP API, for at most one hop. While no leader is known, the
 * router waits briefly for an election to finish.
 */
final class LeaderRouter {

  /**
   * How long a request waits for a leader. This is longer than an election takes with the default
   * election timeout. The client's own retries cover longer outages.
   */
  private static final Duration LEADER_WAIT = Duration.ofMillis(1_500);

  /** The limit on pending operations: one per connection. */
  private static final int MAX_OPERATIONS = ProcessLimits.ofThisProcess().connectionsPerPort();

  private static final byte[] NO_BODY = new byte[0];

  private final NodeView node;
  private final KeyValueState state;
  private final PeerAddresses addresses;
  private final HttpLeaderForwarder forwarder;
  private final Store store;
  private final BlockingStore calls;
  private final Semaphore slots = new Semaphore(MAX_OPERATIONS);

  /**
   * @param state this node's state machine, which is empty until the node joins a cluster
   */
  LeaderRouter(
      NodeView node,
      KeyValueState state,
      PeerAddresses addresses,
      HttpLeaderForwarder forwarder,
      Store store,
      BlockingStore calls) {
    this.node = node;
    this.state = state;
    this.addresses = addresses;
    this.forwarder = forwarder;
    this.store = store;
    this.calls = calls;
  }

  /** An operation that needs the leader; it writes the response. */
  @FunctionalInterface
  interface Operation {
    void run() throws RefusedException;
  }

  /** Answers a read from the state of a member; writes the response. */
  @FunctionalInterface
  interface Reading {
    /**
     * @param stale whether the member may lack the latest writes
     */
    void answer(KeyValueState state, boolean stale);
  }

  /**
   * Reads with the requested consistency: locally if this member can guarantee it, otherwise at the
   * leader.
   */
  void read(Context ctx, Reading reading) {
    // An intermediate cache would break the consistency guarantee.
    ctx.header("Cache-Control", "no-store");
    switch (RequestParser.consistency(ctx)) {
      case LOCAL -> here(ctx, NO_BODY, false, _ -> reading.answer(state, true));
      case LINEARIZABLE -> readFresh(ctx, reading, false);
      case LEASE -> readFresh(ctx, reading, true);
    }
  }

  private void readFresh(Context ctx, Reading reading, boolean lease) {
    route(
        ctx,
        NO_BODY,
        false,
        () -> {
          calls.awaitReadable(lease);
          reading.answer(state, false);
        });
  }

  /**
   * Answers the request on this member, whether or not it is the leader. Only a member that was
   * removed from the cluster forwards the request instead, because its state is no longer updated.
   */
  void here(Context ctx, byte[] body, boolean changesState, Consumer<MemberView> answer) {
    MemberView member = present();
    if (member.status().role() == Role.RETIRED) {
      route(ctx, body, changesState, () -> answer.accept(member()));
    } else {
      answer.accept(member);
    }
  }

  /**
   * Runs the operation on the leader.
   *
   * @param body the request body, which has already been read
   * @param changesState whether the request is a write. If the response to a write is lost, the
   *     outcome of the write is unknown
   */
  void route(Context ctx, byte[] body, boolean changesState, Operation operation) {
    if (!slots.tryAcquire()) {
      throw ProblemException.retryLater(
          Problem.OVERLOADED,
          "Overloaded",
          "%d operations are pending at %s, which is the limit: retry later"
              .formatted(MAX_OPERATIONS, node.self().name()));
    }
    try {
      routeAdmitted(ctx, body, changesState, operation);
    } finally {
      slots.release();
    }
  }

  private void routeAdmitted(Context ctx, byte[] body, boolean changesState, Operation operation) {
    try {
      retry(LEADER_WAIT, changesState, () -> attempt(ctx, body, changesState, operation));
    } catch (RefusedException _) {
      var unused = member(); // Throws a more specific error if this member was removed.
      throw elsewhere(Optional.empty());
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
          .retry(
              leaderWait,
              attempt,
              failure ->
                  failure instanceof RefusedException refused
                          && (changesState || !refused.isOverload())
                      ? Optional.of(refused.why())
                      : Optional.empty())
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
  private CompletableFuture<Boolean> attempt(
      Context ctx, byte[] body, boolean changesState, Operation operation) {
    boolean mayForward = mayForward(ctx);
    CoreStatus status = (mayForward ? present() : member()).status();
    if (status.role() == Role.LEADER
        || (mayForward && (changesState ? store.takesCommands() : store.answersReads()))) {
      return runHere(ctx, operation);
    }
    if (!mayForward) {
      throw elsewhere(status.leader().map(addresses::client));
    }
    for (MemberId other : whoMayKnow(status)) {
      if (forwarder.forward(ctx, addresses.client(other), body, changesState)) {
        return CompletableFuture.completedFuture(true);
      }
    }
    return CompletableFuture.failedFuture(
        new RefusedException(RetryableRefusal.Why.NOT_LEADING, "no leader has answered"));
  }

  private CompletableFuture<Boolean> runHere(Context ctx, Operation operation) {
    if (RequestLog.isOn()) {
      store.announce(RequestId.of(ctx));
    }
    try {
      operation.run();
      return CompletableFuture.completedFuture(true);
    } catch (RefusedException refused) {
      if (!refused.isOverload()) {
        ctx.header("X-Raft-Reason", String.valueOf(refused.getMessage()));
      }
      return CompletableFuture.failedFuture(refused);
    }
  }

  /** Returns whether the request may be forwarded to another member. */
  private static boolean mayForward(Context ctx) {
    return !RequestParser.flag(ctx, KvHeaders.NO_FORWARD)
        && RequestParser.header(ctx, KvHeaders.FORWARDED).isEmpty();
  }

  /**
   * Returns the members to forward to, normally just the leader. A removed member still receives
   * requests from the Kubernetes Service for a short time, but no longer learns who leads. Such a
   * member therefore tries all the voters that it last knew. One of them is the leader, unless all
   * have been replaced.
   */
  private Collection<MemberId> whoMayKnow(CoreStatus status) {
    if (status.role() != Role.RETIRED) {
      return status.leader().stream().toList();
    }
    return status.configuration().voters().stream()
        .filter(voter -> !voter.equals(node.self()))
        .toList();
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

  BlockingStore store() {
    return calls;
  }

  /** Returns the local state machine, which is empty until the node joins a cluster. */
  KeyValueState state() {
    return state;
  }

  /** Returns the local member, even if it has been removed. */
  MemberView present() {
    return node.view()
        .orElseThrow(
            () ->
                ProblemException.retryLater(
                    Problem.BLANK_NODE,
                    "Blank node",
                    node.copy()
                        .map(copy -> copy.text(node.self()))
                        .orElse(
                            node.self().name()
                                + " belongs to no cluster yet: send the request to a current"
                                + " member")));
  }

  private ProblemException elsewhere(Optional<URI> leader) {
    String name = node.self().name();
    return leader
        .map(uri -> ProblemException.notLeader(name + " is not the leader: ask " + uri, "" + uri))
        .orElseGet(
            () ->
                ProblemException.noLeader(
                    name + " has no known leader: an election may be in progress"));
  }
}
