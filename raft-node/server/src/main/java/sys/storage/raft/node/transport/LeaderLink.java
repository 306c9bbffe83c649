package sys.storage.raft.node.transport;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.http.HttpRoute;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.ReadResult;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.store.LeaderAccess;
import sys.storage.raft.node.store.Renewals;

/**
 * Sends commands and read index requests to the leader, which may be this member. A remote leader
 * is reached over a dedicated connection, so that large values do not delay Raft messages.
 * Thread-safe and non-blocking.
 *
 * <p>A leader that runs an earlier release refuses this connection. In that case, the APIs forward
 * their requests to the leader's HTTP or etcd port instead.
 */
public final class LeaderLink implements LeaderAccess, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(LeaderLink.class);

  /** The pause between attempts to connect to a leader that refuses or is unreachable. */
  private static final long REST_NANOS = Duration.ofSeconds(1).toNanos();

  private static final byte[] NOTHING = {};

  private static final RetryableRefusal UNREACHABLE =
      new RetryableRefusal(
          RetryableRefusal.Why.NOT_LEADING, "this member has no connection to a leader");

  private final PeerConnector connector;
  private final MemoryAccount account;
  private final ForwardedRequestHandler received;
  private Optional<ForwardingConnection> present = Optional.empty();
  private boolean opening;
  private long triedNanos = System.nanoTime() - REST_NANOS;
  private boolean closed;

  LeaderLink(PeerConnector connector, MemoryAccount account, ForwardedRequestHandler received) {
    this.account = account;
    this.received = received;
    this.connector = connector;
  }

  @Override
  public boolean isReady(RaftMember member) {
    CoreStatus status = member.status();
    return status.role() == Role.LEADER || to(member, status).isPresent();
  }

  @Override
  public CompletableFuture<CommandResult> execute(
      RaftMember member, byte[] command, Executor sender) {
    CoreStatus status = member.status();
    return status.role() == Role.LEADER
        ? member.execute(command)
        : to(member, status)
            .map(
                leader ->
                    leader
                        .ask(ForwardedRequest.Kind.EXECUTE, command, sender)
                        .thenApply(answer -> result(member, answer)))
            .orElseGet(() -> CompletableFuture.completedFuture(UNREACHABLE));
  }

  private static CommandResult result(RaftMember member, ForwardedResponse answer) {
    if (answer.status() == ForwardedResponse.Status.EXECUTED) {
      member.post(new Event.KnownCommitted(answer.index(), answer.term()));
    }
    return answer.toCommand();
  }

  @Override
  public boolean forwardsRenewals(RaftMember member) {
    return FeatureLevel.FORWARDED_RENEWALS.isActiveAt(member.state().featureLevel())
        && to(member, member.status()).isPresent();
  }

  @Override
  public CompletableFuture<CommandResult> renew(
      RaftMember member, byte[] renewal, Executor sender) {
    return to(member, member.status())
        .map(
            leader ->
                leader
                    .ask(ForwardedRequest.Kind.RENEW, renewal, sender)
                    .thenApply(ForwardedResponse::toCommand))
        .orElseGet(() -> CompletableFuture.completedFuture(UNREACHABLE));
  }

  @Override
  public void answerRenewals(Renewals renewals) {
    received.answerRenewals(renewals);
  }

  @Override
  public CompletableFuture<ReadResult> position(RaftMember member, boolean lease) {
    ForwardedRequest.Kind kind =
        lease ? ForwardedRequest.Kind.POSITION_BY_LEASE : ForwardedRequest.Kind.POSITION;
    return to(member, member.status())
        .map(
            leader -> leader.ask(kind, NOTHING, Runnable::run).thenApply(ForwardedResponse::toRead))
        .orElseGet(() -> CompletableFuture.completedFuture(UNREACHABLE));
  }

  @Override
  public boolean leaderExecutesLong(RaftMember member) {
    return FeatureLevel.FORWARDED_RENEWALS.isActiveAt(member.state().featureLevel())
        && to(member, member.status()).filter(ForwardingConnection::pollExecutesLong).isPresent();
  }

  @Override
  public void announce(RaftMember member, String requestId) {
    if (FeatureLevel.FORWARDED_RENEWALS.isActiveAt(member.featureLevel())) {
      byte[] id = requestId.getBytes(StandardCharsets.US_ASCII);
      var unused =
          to(member, member.status())
              .map(leader -> leader.ask(ForwardedRequest.Kind.REQUEST_ID, id, Runnable::run));
    }
  }

  /**
   * Returns the open connection to the leader. If there is none, starts connecting in the
   * background.
   */
  private synchronized Optional<ForwardingConnection> to(RaftMember member, CoreStatus status) {
    Optional<MemberId> leader = status.leader().filter(it -> !it.equals(member.self()));
    if (leader.isEmpty() || status.role() == Role.RETIRED) {
      return Optional.empty();
    }
    if (present.filter(it -> it.leader().equals(leader.get()) && it.isOpen()).isPresent()) {
      return present;
    }
    if (!closed && !opening && System.nanoTime() - triedNanos > REST_NANOS) {
      opening = true;
      Thread.ofVirtual().name("leader-link").start(() -> open(member, leader.get()));
    }
    return Optional.empty();
  }

  private void open(RaftMember member, MemberId leader) {
    var fresh = new ForwardingConnection(leader, account);
    boolean opened = false;
    try {
      fresh.opened(connector.connect(member.clusterId(), leader, HttpRoute.ASK.path(), fresh));
      opened = true;
    } catch (IOException | RuntimeException e) { // For example, an invalid address.
      log.debug("cannot forward requests to {} on its peer port: {}", leader.name(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      opening = false;
      if (opened && !closed) {
        // Leave the old connection open: the former leader may still answer, and will close it.
        present = Optional.of(fresh);
        return;
      }
      triedNanos = System.nanoTime();
    }
    if (opened) {
      fresh.close();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    present.ifPresent(ForwardingConnection::close);
  }
}
