package sys.storage.raft.node.transport;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Event;
import sys.storage.raft.core.Role;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.http.PortPath;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.NotNow;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.ReadResult;

/**
 * Lets the leader execute commands and say how fresh a read must be, whether this member leads or
 * another one: then by a connection of its own, apart from that of the protocol, which large values
 * must not hold up. Any thread; nothing here blocks.
 *
 * <p>A leader of an earlier release refuses the connection, and is asked by its other ports.
 */
public final class LeaderLink implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(LeaderLink.class);

  /** Between two attempts to reach a leader that refuses, or is not there. */
  private static final long REST_NANOS = Duration.ofSeconds(1).toNanos();

  private static final byte[] NOTHING = {};

  private static final NotNow UNREACHABLE =
      new NotNow(NotNow.Why.NOT_LEADING, "this member has no connection to a leader");

  private final PeerConnector connector;
  private Optional<AskConnection> present = Optional.empty();
  private boolean opening;
  private long triedNanos = System.nanoTime() - REST_NANOS;
  private boolean closed;

  LeaderLink(PeerConnector connector) {
    this.connector = connector;
  }

  /**
   * Whether {@link #execute} and {@link #position} will do: the member leads, or there is a
   * connection to the one that does. If not, one is opened.
   */
  public boolean isReady(RaftMember member) {
    CoreStatus status = member.status();
    return status.role() == Role.LEADER || to(member, status).isPresent();
  }

  /**
   * Lets the leader replicate and execute a command.
   *
   * @param command names its user, where users are asked for
   */
  public CompletableFuture<CommandResult> execute(RaftMember member, byte[] command) {
    CoreStatus status = member.status();
    return status.role() == Role.LEADER
        ? member.execute(command)
        : to(member, status)
            .map(
                leader ->
                    leader
                        .ask(Ask.Kind.EXECUTE, command)
                        .thenApply(answer -> result(member, answer)))
            .orElseGet(() -> CompletableFuture.completedFuture(UNREACHABLE));
  }

  private static CommandResult result(RaftMember member, Answer answer) {
    if (answer.status() == Answer.Status.EXECUTED) {
      member.post(new Event.KnownCommitted(answer.index(), answer.term()));
    }
    return answer.toCommand();
  }

  /**
   * How far a linearizable read must have executed the log.
   *
   * @param lease trust the leader's lease in place of a quorum round
   * @return {@link ReadResult.Ready} with an index that this member may not have executed
   */
  public CompletableFuture<ReadResult> position(RaftMember member, boolean lease) {
    Ask.Kind kind = lease ? Ask.Kind.POSITION_BY_LEASE : Ask.Kind.POSITION;
    return to(member, member.status())
        .map(leader -> leader.ask(kind, NOTHING).thenApply(Answer::toRead))
        .orElseGet(() -> CompletableFuture.completedFuture(UNREACHABLE));
  }

  /** The connection to the leader, if it stands; if not, it will soon. */
  private synchronized Optional<AskConnection> to(RaftMember member, CoreStatus status) {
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
    var fresh = new AskConnection(leader);
    boolean opened = false;
    try {
      fresh.opened(connector.connect(member.clusterId(), leader, PortPath.ASK.path(), fresh));
      opened = true;
    } catch (IOException | RuntimeException e) { // An address that is none, say.
      log.debug("cannot forward requests to {} on its peer port: {}", leader.name(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    synchronized (this) {
      opening = false;
      if (opened && !closed) {
        // What the former leader was asked may still be answered; it ends the connection.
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
    present.ifPresent(AskConnection::close);
  }
}
