package sys.storage.raft.server.peers.transport;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.eclipse.jetty.websocket.api.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the pongs of a connection, and the findings of its {@link SilenceWatch}. The class is
 * public because Jetty requires that of listeners.
 */
public class PongListener implements Session.Listener.AutoDemanding {

  /** A follower that loses its connections is back before a renewed lease of 5 s expires. */
  static final Duration SILENCE_LIMIT = Duration.ofSeconds(2);

  private static final Logger log = LoggerFactory.getLogger(PongListener.class);

  private final Duration silenceLimit;
  private final Runnable whenDead;
  private final Queue<Delivery> unconfirmed = new ConcurrentLinkedQueue<>();

  /** When the latest answered ping was sent. */
  private volatile long confirmedNanos = System.nanoTime();

  PongListener() {
    this(SILENCE_LIMIT, () -> {});
  }

  PongListener(Duration silenceLimit, Runnable whenDead) {
    this.silenceLimit = silenceLimit;
    this.whenDead = whenDead;
  }

  /** Returns the payload of a ping, which the peer echoes. */
  static ByteBuffer ping(long nowNanos) {
    return ByteBuffer.allocate(Long.BYTES).putLong(0, nowNanos);
  }

  @Override
  public void onWebSocketPong(ByteBuffer payload) {
    if (payload.remaining() == Long.BYTES) {
      confirmedNanos = payload.getLong(payload.position());
      while (!unconfirmed.isEmpty() && hasArrived(unconfirmed.element().writtenNanos())) {
        unconfirmed.remove().arrived(System.nanoTime());
      }
    }
  }

  /** Follows the bytes that had been written by that time. Call it in the order of the writes. */
  final Delivery follow(long writtenNanos) {
    var delivery = new Delivery(writtenNanos);
    unconfirmed.add(delivery);
    return delivery;
  }

  /** Whether a delivery waits for the answer to a ping. */
  final boolean awaitsConfirmation() {
    return !unconfirmed.isEmpty();
  }

  /** Whether the peer has read everything that had been written to the socket by that time. */
  final boolean hasArrived(long writtenNanos) {
    return confirmedNanos - writtenNanos > 0;
  }

  /** A connection that has been silent for this long is dead. */
  Duration silenceLimit() {
    return silenceLimit;
  }

  /** Called twice a second for a connection that is not dead yet. Must not block. */
  void onLook(Duration silence) {}

  /** Called after the connection has been closed for its silence. */
  void onDead(String reason) {
    whenDead.run();
  }

  @Override
  public void onWebSocketError(Throwable cause) {
    // The sending thread gets the same error, and reports it.
    log.debug("a connection to a peer broke: {}", cause.toString());
  }
}
