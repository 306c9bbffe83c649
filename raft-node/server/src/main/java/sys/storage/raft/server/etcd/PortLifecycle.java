package sys.storage.raft.server.etcd;

import io.grpc.Server;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.core.CoreStatus;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.NodeView;
import sys.storage.raft.engine.standby.etcd.SharedEtcdPort;

/**
 * Opens the port when the node joins a cluster, and closes it when the member is removed. A node
 * outside a cluster does not listen, because it would have to reject every call. A round-robin gRPC
 * client would report those rejections as errors, whereas it skips an endpoint that does not
 * listen.
 *
 * <p>A port that is taken is tried again until it is free, unless it is a {@link SharedEtcdPort}.
 */
final class PortLifecycle implements AutoCloseable {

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
  private final PortBinding binding;
  private final SharedEtcdPort shared;
  private final Runnable endStreams;
  private final Runnable endCalls;
  private final Thread keeper;
  private volatile boolean listening;
  private boolean closed;

  /**
   * @param endStreams ends the streams at shutdown, because they would otherwise never finish
   * @param endCalls ends the calls that are still unanswered after a grace period at shutdown
   * @throws IOException if the port is required at the start and cannot be bound. This is checked
   *     immediately, even if the node is not a member yet
   */
  PortLifecycle(
      NodeView node,
      Server server,
      PortBinding binding,
      SharedEtcdPort shared,
      Runnable endStreams,
      Runnable endCalls)
      throws IOException {
    this.node = node;
    this.server = server;
    this.endStreams = endStreams;
    this.endCalls = endCalls;
    this.binding = binding;
    this.shared = shared;
    try {
      bind();
    } catch (IOException e) {
      if (binding.isRequiredAtStart() && !shared.belongsToEtcd(true)) {
        throw new IOException(binding.describe(e), e);
      }
      binding.failed(e);
    }
    keeper = Thread.ofVirtual().name("etcd-port").unstarted(this::keep);
    keeper.start();
  }

  private boolean isMember() {
    return node.view().filter(member -> !isRetired(member.status())).isPresent();
  }

  private static boolean isRetired(CoreStatus status) {
    return status.role() == Role.RETIRED;
  }

  private void keep() {
    try {
      while (!listening) {
        boolean failed = binding.hasFailed();
        // After a switch, etcd's clients are waiting for this port.
        Thread.sleep(failed && !shared.isShared() ? TRY_AGAIN_MILLIS : LOOK_MILLIS);
        if (failed || isMember()) {
          tryToBind();
        }
      }
      while (isMember()) {
        node.view().orElseThrow().awaitStatus(PortLifecycle::isRetired, LOOK_AGAIN).get();
      }
      close();
    } catch (InterruptedException | ExecutionException e) {
      // The node is stopping.
    }
  }

  private synchronized void tryToBind() {
    try {
      if (!closed) {
        bind();
      }
    } catch (IOException e) {
      binding.failed(e);
    }
  }

  /** Opens the port of a member. Outside a cluster, only checks that the port is free. */
  private void bind() throws IOException {
    if (shared.belongsToEtcd(binding.hasFailed())) {
      binding.leftToEtcd();
      return;
    }
    if (isMember()) {
      server.start();
      listening = true;
      shared.opened();
    } else {
      try (var free = new ServerSocket()) {
        free.bind(binding.address());
      }
    }
    binding.succeeded(() -> !listening && isMember());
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
