package sys.storage.raft.node.transport;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.eclipse.jetty.websocket.common.WebSocketSession;
import org.eclipse.jetty.websocket.core.WebSocketCoreSession;
import sys.storage.raft.node.jetty.OptionalMaskConnection;
import sys.storage.raft.node.member.UncaughtErrors;

/**
 * Pings a peer, and closes the connection when no bytes come back. An open connection has no other
 * time limit.
 *
 * <p>The sender cannot see by itself whether its bytes move: socket buffers accept megabytes, and a
 * ping waits behind them. The receiver therefore sends pongs unasked while bytes arrive; see {@link
 * OptionalMaskConnection}.
 */
final class SilenceWatch {

  /** Each ping wakes four threads, which is a large part of what an idle member costs. */
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** A peer without {@link HandshakeHeaders#KEEPS_ALIVE} is silent while a large frame arrives. */
  private static final Duration LIMIT_WITHOUT_RECEIPTS = Duration.ofSeconds(10);

  private final Session session;
  private final Connection socket;
  private final PongListener listener;
  private volatile Duration leastLimit = Duration.ZERO;
  private volatile Optional<String> verdict = Optional.empty();

  SilenceWatch(Session session, PongListener listener) {
    this.session = session;
    this.socket =
        ((WebSocketCoreSession) ((WebSocketSession) session).getCoreSession()).getConnection();
    this.listener = listener;
  }

  /** Starts a thread that ends with the connection. */
  void start() {
    Thread.ofVirtual().name("silence-watch").start(UncaughtErrors.reporting(this::run));
  }

  void expectNoReceipts() {
    leastLimit = LIMIT_WITHOUT_RECEIPTS;
  }

  /** Returns why this watch has closed the connection, if it has. */
  Optional<String> verdict() {
    return verdict;
  }

  private void run() {
    Future<?> ping = CompletableFuture.allOf();
    Duration silence = Duration.ZERO;
    // A session that has begun to close can still have a write pending, so the socket counts.
    while (socket.getEndPoint().isOpen()) {
      if (silence.compareTo(listener.silenceLimit()) >= 0 && silence.compareTo(leastLimit) >= 0) {
        String reason = "no bytes have moved for %d ms".formatted(silence.toMillis());
        verdict = Optional.of(reason);
        session.disconnect();
        listener.onDead(reason);
        return;
      }
      long bytesBefore = socket.getBytesIn();
      if (ping.isDone()) {
        ping =
            Callback.Completable.with(
                written -> session.sendPing(PongListener.ping(System.nanoTime()), written));
      }
      listener.onLook(silence);
      Uninterruptibles.sleepUninterruptibly(INTERVAL);
      // Counting intervals keeps a pause of this process from being blamed on the peer.
      silence = socket.getBytesIn() == bytesBefore ? silence.plus(INTERVAL) : Duration.ZERO;
    }
  }
}
