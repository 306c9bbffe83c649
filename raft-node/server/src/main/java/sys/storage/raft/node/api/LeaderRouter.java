package sys.storage.raft.node.api;

import io.javalin.http.Context;
import java.net.URI;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvHeaders;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.http.HttpPort;
import sys.storage.raft.node.http.ProblemException;
import sys.storage.raft.node.http.RequestLog;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.store.Store;
import sys.storage.raft.node.transport.PeerAddresses;

/**
 * Runs an operation where the {@link Store} can carry it out: at this member, or by the HTTP API of
 * a leader that this member cannot ask otherwise, once. While no leader is known it waits for a
 * short election to end.
 */
final class LeaderRouter {

  /** Longer than an election with the default timeout; a client's own retries do the rest. */
  private static final long PATIENCE_NANOS = 1_500_000_000;

  private static final long LOOK_AGAIN_MILLIS = 10;

  /** Operations that may wait at once: each connection has one. */
  private static final int MAX_OPERATIONS = HttpPort.clientConnections();

  private static final byte[] NO_BODY = new byte[0];

  private final RaftNode node;
  private final KeyValueState state;
  private final PeerAddresses addresses;
  private final Forwarder forwarder;
  private final Store store;
  private final StoreCalls calls;
  private final Semaphore places = new Semaphore(MAX_OPERATIONS);

  /**
   * @param state of the member that the node is, or will be
   */
  LeaderRouter(
      RaftNode node,
      KeyValueState state,
      PeerAddresses addresses,
      Forwarder forwarder,
      Store store,
      StoreCalls calls) {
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
    void run() throws NotLeaderHere;
  }

  /** Answers a read from the state of a member; writes the response. */
  @FunctionalInterface
  interface Reading {
    /**
     * @param stale the member may not know the latest
     */
    void answer(KeyValueState state, boolean stale);
  }

  /** Reads as fresh as the request asks: here if that can be made sure, or else at the leader. */
  void read(Context ctx, Reading reading) {
    // A cache between would break what the consistency promises.
    ctx.header("Cache-Control", "no-store");
    switch (RequestText.consistency(ctx)) {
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
   * Lets this member answer, whether it leads or not. One that was removed does not see any more
   * what happens: another one answers for it.
   */
  void here(Context ctx, byte[] body, boolean changesState, Consumer<RaftMember> answer) {
    RaftMember member = present();
    if (member.status().role() == Role.RETIRED) {
      route(ctx, body, changesState, () -> answer.accept(member()));
    } else {
      answer.accept(member);
    }
  }

  /**
   * @param body of the request, read already
   * @param changesState whether a lost answer leaves the outcome unknown
   */
  void route(Context ctx, byte[] body, boolean changesState, Operation operation) {
    if (!places.tryAcquire()) {
      throw ProblemException.retryLater(
          Problem.OVERLOADED,
          "Overloaded",
          "%d operations are pending at %s, which is the limit: retry later"
              .formatted(MAX_OPERATIONS, node.self().name()));
    }
    try {
      routeAdmitted(ctx, body, changesState, operation);
    } finally {
      places.release();
    }
  }

  private void routeAdmitted(Context ctx, byte[] body, boolean changesState, Operation operation) {
    boolean mayForward = mayForward(ctx);
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (true) {
      RaftMember member = mayForward ? present() : member();
      CoreStatus status = member.status();
      if (status.role() == Role.LEADER || (mayForward && canAskLeader(changesState))) {
        try {
          operation.run();
          return;
        } catch (NotLeaderHere e) {
          ctx.header("X-Raft-Reason", String.valueOf(e.getMessage()));
        }
      } else if (!mayForward) {
        throw elsewhere(status.leader().map(addresses::client));
      } else {
        for (MemberId other : whoMayKnow(status)) {
          if (forwarder.forward(ctx, addresses.client(other), body, changesState)) {
            return;
          }
        }
      }
      if (System.nanoTime() > deadline || !pause()) {
        var unused = member(); // Of a removed one there is more to say.
        throw elsewhere(Optional.empty());
      }
    }
  }

  /** Whether the store will do; the log of the leader would not name the request then. */
  private boolean canAskLeader(boolean changesState) {
    return !RequestLog.isOn() && (changesState ? store.takesCommands() : store.answersReads());
  }

  /** Whether another member may be asked for what this one cannot do. */
  private static boolean mayForward(Context ctx) {
    return !RequestText.flag(ctx, KvHeaders.NO_FORWARD)
        && RequestText.header(ctx, KvHeaders.FORWARDED).isEmpty();
  }

  /**
   * The leader. A removed member, which is behind a Service for a moment longer, hears of none any
   * more: one of those that it knew leads, or all have been replaced since.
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
   * @throws ProblemException when the node is blank or removed
   */
  RaftMember member() {
    RaftMember member = present();
    if (member.status().role() == Role.RETIRED) {
      throw ProblemException.retryLater(
          Problem.REMOVED_NODE,
          "Removed node",
          node.self().name()
              + " was removed from the cluster: send the request to a current member");
    }
    return member;
  }

  StoreCalls store() {
    return calls;
  }

  /** What the member here has executed; empty while the node is blank. */
  KeyValueState state() {
    return state;
  }

  /** A member, or one that was. */
  RaftMember present() {
    return node.member()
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

  private static boolean pause() {
    try {
      Thread.sleep(LOOK_AGAIN_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
