package sys.storage.raft.node.transport;

import java.nio.ByteBuffer;
import java.time.Duration;
import org.eclipse.jetty.websocket.api.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a peer answers the pings on a connection. The class is public because Jetty
 * requires that of listeners.
 *
 * <p>It measures the time since the oldest unanswered ping rather than since the last pong, because
 * no pings are sent while a connection is idle.
 */
public class PongListener implements Session.Listener.AutoDemanding {

  private static final Logger log = LoggerFactory.getLogger(PongListener.class);

  private volatile boolean answered = true;

  /** When the oldest unanswered ping was sent. Only the sending thread uses this field. */
  private long waitingSinceNanos;

  /**
   * Records that a ping is being sent. Only one thread may call this at a time.
   *
   * @return how long an earlier ping has been waiting for its pong, or 0 if none is
   */
  long pinged(long nowNanos) {
    if (answered) {
      answered = false;
      waitingSinceNanos = nowNanos;
    }
    return nowNanos - waitingSinceNanos;
  }

  /** A peer that has been silent for this long after a ping is considered dead. */
  Duration silenceLimit() {
    return Duration.ofSeconds(3);
  }

  @Override
  public void onWebSocketPong(ByteBuffer payload) {
    heard();
  }

  /** Records that the peer is alive. */
  final void heard() {
    answered = true;
  }

  @Override
  public void onWebSocketError(Throwable cause) {
    // The sending thread gets the same error, and reports it.
    log.debug("a connection to a peer broke: {}", cause.toString());
  }
}
