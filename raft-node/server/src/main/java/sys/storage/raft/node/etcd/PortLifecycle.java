package sys.storage.raft.node.etcd;

import io.grpc.Server;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.node.member.NodeView;

/**
 * Opens the port when the node joins a cluster, and closes it when the member is removed. A node
 * outside a cluster does not listen, because it would have to reject every call. A round-robin gRPC
 * client would report those rejections as errors, whereas it skips an endpoint that does not
 * listen.
 */
final class PortLifecycle implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PortLifecycle.class);

  private static final long LOOK_MILLIS = 50;
  private static final long TRY_AGAIN_MILLIS = 1_000;

  /**
   * How often the node's membership is polled as a fallback. A removal does not wait for this
   * interval, because a change of the member's status ends the wait immediately.
   */
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

  private static final long ANSWER_MILLIS = 1_000;

  private final NodeView node;
  private final Server server;
  private final Runnable endStreams;
  private final Runnable endCalls;
  private final Thread keeper;
  private boolean closed;

  /**
   * @param endStreams ends the streams at shutdown, because they would otherwise never finish
   * @param endCalls ends the calls that are still unanswered after a grace period at shutdown
   * @throws IOException if the port cannot be bound. This is checked immediately, even if the node
   *     is not a member yet
   */
  PortLifecycle(
      NodeView node,
      Server server,
      InetSocketAddress address,
      Runnable endStreams,
      Runnable endCalls)
      throws IOException {
    this.node = node;
    this.server = server;
    this.endStreams = endStreams;
    this.endCalls = endCalls;
    boolean open = isMember();
    if (open) {
      server.start();
    } else {
      try (var free = new ServerSocket()) {
        free.bind(address);
      }
    }
    keeper = Thread.ofVirtual().name("etcd-door").start(() -> keep(open));
  }

  private boolean isMember() {
    return node.view().filter(member -> !isRetired(member.status())).isPresent();
  }

  private static boolean isRetired(CoreStatus status) {
    return status.role() == Role.RETIRED;
  }

  private void keep(boolean open) {
    try {
      while (!open && !isMember()) {
        Thread.sleep(LOOK_MILLIS);
      }
      while (!open && !open()) {
        Thread.sleep(TRY_AGAIN_MILLIS);
      }
      while (isMember()) {
        node.view().orElseThrow().awaitStatus(PortLifecycle::isRetired, LOOK_AGAIN).get();
      }
      close();
    } catch (InterruptedException | ExecutionException e) {
      // The node is stopping.
    }
  }

  private synchronized boolean open() {
    try {
      if (!closed) {
        server.start();
      }
      return true;
    } catch (IOException e) {
      log.warn("the port of the etcd API cannot be opened, and is tried again: {}", e.toString());
      return false;
    }
  }

  /** Ends the streams, waits briefly for other responses to be sent, and closes the port. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    endStreams.run();
    server.shutdown();
    try {
      if (!server.awaitTermination(ANSWER_MILLIS, TimeUnit.MILLISECONDS)) {
        endCalls.run();
        if (!server.awaitTermination(ANSWER_MILLIS, TimeUnit.MILLISECONDS)) {
          server.shutdownNow();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!Thread.currentThread().equals(keeper)) {
      keeper.interrupt();
    }
  }
}
