package sys.storage.raft.server.peers.transport;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.common.WebSocketSession;
import org.eclipse.jetty.websocket.core.WebSocketCoreSession;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.periodic.PeriodicCheck;
import sys.storage.raft.server.http.jetty.OptionalMaskConnection;

/**
 * Pings a peer that has fallen silent, and closes the connection when no bytes come back. An open
 * connection has no other time limit.
 *
 * <p>The sender cannot see by itself whether its bytes move: socket buffers accept megabytes, and a
 * ping waits behind them. The receiver therefore sends pongs unasked while bytes arrive; see {@link
 * OptionalMaskConnection}.
 */
final class SilenceWatch {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Session session;
  private final Connection socket;
  private final PongListener listener;
  private volatile Optional<String> verdict = Optional.empty();
  private Future<?> lastPing = CompletableFuture.allOf();
  private Duration silence = Duration.ZERO;
  private long bytesBefore;

  SilenceWatch(Session session, PongListener listener) {
    this.session = session;
    this.socket =
        ((WebSocketCoreSession) ((WebSocketSession) session).getCoreSession()).getConnection();
    this.listener = listener;
  }

  /** Watches the connection until it ends. */
  void start() {
    bytesBefore = socket.getBytesIn();
    ping();
    PeriodicCheck.whileTrue(INTERVAL, this::look);
  }

  /** Returns why this watch has closed the connection, if it has. */
  Optional<String> verdict() {
    return verdict;
  }

  private boolean look() {
    // A session that has begun to close can still have a write pending, so the socket counts.
    if (!socket.getEndPoint().isOpen()) {
      return false;
    }
    long bytes = socket.getBytesIn();
    // Counting intervals keeps a pause of this process from being blamed on the peer.
    silence = bytes == bytesBefore ? silence.plus(INTERVAL) : Duration.ZERO;
    bytesBefore = bytes;
    if (silence.compareTo(listener.silenceLimit()) >= 0) {
      // Closing fails all pending requests, which can take long.
      Thread.startVirtualThread(UncaughtErrors.reporting(this::giveUp));
      return false;
    }
    if (lastPing.isDone() && (silence.isPositive() || listener.awaitsConfirmation())) {
      ping();
    }
    listener.onLook(silence);
    return true;
  }

  private void ping() {
    lastPing =
        Callback.Completable.with(
            written -> session.sendPing(PongListener.ping(System.nanoTime()), written));
  }

  private void giveUp() {
    String reason = "no bytes have moved for %d ms".formatted(silence.toMillis());
    verdict = Optional.of(reason);
    session.disconnect();
    listener.onDead(reason);
  }
}
