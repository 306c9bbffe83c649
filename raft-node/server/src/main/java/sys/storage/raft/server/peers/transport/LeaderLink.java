package sys.storage.raft.server.peers.transport;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.store.LeaderAccess;
import sys.storage.raft.server.http.HttpRoute;

/**
 * Keeps the connection on which a member sends requests to its leader. The connection is separate
 * from Raft's, so that large values do not delay Raft messages. Thread-safe and non-blocking.
 */
public final class LeaderLink implements LeaderAccess, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(LeaderLink.class);

  /** The pause between attempts to connect to a leader that refuses or is unreachable. */
  private static final long REST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A former leader may still answer for as long as a request can wait. */
  private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final PeerConnector connector;
  private final MemoryAccount account;

  /** The members of the current term. Only a removed member connects to more than one. */
  private final Map<MemberId, Target> targets = new HashMap<>();

  private long term;
  private boolean closed;

  private static final class Target {
    private volatile Optional<ForwardingConnection> connection = Optional.empty();
    private boolean opening;
    private long nextAttemptNanos = System.nanoTime();

    private void close() {
      connection.ifPresent(ForwardingConnection::close);
    }
  }

  LeaderLink(PeerConnector connector, MemoryAccount account) {
    this.connector = connector;
    this.account = account;
  }

  @Override
  public synchronized Optional<LeaderAccess.Link> to(UUID clusterId, MemberId leader, long inTerm) {
    if (inTerm > term) {
      term = inTerm;
      targets.values().forEach(former -> Scheduler.SYSTEM.after(LINGER_NANOS, former::close));
      targets.clear();
    }
    Target target = targets.computeIfAbsent(leader, _ -> new Target());
    if (target.connection.isPresent() && target.connection.get().isOpen()) {
      return Optional.of(target.connection.get());
    }
    startOpening(clusterId, leader, target);
    return Optional.empty();
  }

  private synchronized void startOpening(UUID clusterId, MemberId leader, Target target) {
    if (isWanted(target) && !target.opening && System.nanoTime() - target.nextAttemptNanos >= 0) {
      target.opening = true;
      Thread.ofVirtual().name("leader-link").start(() -> open(clusterId, leader, target));
    }
  }

  private synchronized boolean isWanted(Target target) {
    return !closed && targets.containsValue(target);
  }

  private void open(UUID clusterId, MemberId leader, Target target) {
    var fresh =
        new ForwardingConnection(
            leader, account, connector.renewal(), () -> startOpening(clusterId, leader, target));
    try {
      fresh.opened(connector.connect(clusterId, leader, HttpRoute.ASK.path(), fresh));

    } catch (IOException | RuntimeException e) { // For example, an invalid address.
      log.debug("cannot forward requests to {} on its peer port: {}", leader.name(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Optional<ForwardingConnection> former = target.connection;
    boolean takesOver = fresh.isOpen() && former.filter(ForwardingConnection::isHealthy).isEmpty();
    if (takesOver) {
      former.ifPresent(it -> it.handOverTo(fresh));
    }
    synchronized (this) {
      target.opening = false;
      if (takesOver && isWanted(target)) {
        target.connection = Optional.of(fresh);
        return;
      }
      target.nextAttemptNanos = System.nanoTime() + REST_NANOS;
    }
    fresh.close();
  }

  @Override
  public synchronized void close() {
    closed = true;
    List.copyOf(targets.values()).forEach(Target::close);
  }
}
