package sys.storage.raft.server.peers.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.eclipse.jetty.websocket.api.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;
import sys.storage.raft.server.http.HttpRoute;

/**
 * A connection to a peer, opened on demand. The sending thread writes small messages directly if no
 * other write is pending. All other messages go to a bounded queue. The link's own thread opens
 * connections, batches the queued messages into frames, and compresses large frames.
 *
 * <p>While the peer is unreachable, messages are dropped, because Raft tolerates the loss and sends
 * newer ones. An idle link closes after a while, unless its owner {@linkplain #keep keeps} it.
 */
final class PeerLink implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(PeerLink.class);

  private static final int QUEUE_MESSAGES = 2_048;
  private static final int FRAME_TARGET_BYTES = 256 << 10;

  /**
   * The largest frame that the calling thread writes itself instead of queueing the messages. A
   * larger write would delay that thread's own work.
   */
  private static final int MOST_AT_ONCE_BYTES = 64 << 10;

  private static final long IDLE_MILLIS = 15_000;
  private static final long LOOK_MILLIS = 500;
  private static final long CONNECTED_LOOK_MILLIS = 2_000;
  private static final long FIRST_BACKOFF_MILLIS = 20;
  private static final long LONGEST_BACKOFF_MILLIS = 400;

  private final MemberId self;
  private final MemberId peer;
  private final PeerConnector connector;
  private final Duration silenceLimit;
  private final TransportCounters counters;
  private final Consumer<MemberId> unreachable;
  private final Consumer<PeerLink> ended;
  private final ArrayBlockingQueue<Message> queue = new ArrayBlockingQueue<>(QUEUE_MESSAGES);
  private final ChunksInTransit chunks = new ChunksInTransit();
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile Thread thread = new Thread();

  /**
   * The number of messages that the link's thread has not written yet. Newer messages must not
   * overtake them.
   */
  private final AtomicInteger queued = new AtomicInteger();

  /** The permit to write, which one thread holds at a time. */
  private final Semaphore turn = new Semaphore(1);

  /** The frame buffer, owned by the thread that holds the permit. */
  private final FrameWriter frame = new FrameWriter();

  private volatile long lastSentNanos = System.nanoTime();

  /** Only the link's thread changes this field. */
  private volatile Optional<PeerConnector.Connection> connection = Optional.empty();

  private record Reservation(UUID clusterId, long untilNanos) {}

  private volatile Optional<Reservation> reservation = Optional.empty();

  private long nextAdvanceNanos = System.nanoTime();
  private boolean reportedUnreachable;

  /** The number of messages that the link's thread has dequeued but not written. */
  private int inHand;

  PeerLink(
      MemberId self,
      MemberId peer,
      PeerConnector connector,
      Duration silenceLimit,
      TransportCounters counters,
      Consumer<MemberId> unreachable,
      Consumer<PeerLink> ended) {
    this.self = self;
    this.peer = peer;
    this.connector = connector;
    this.silenceLimit = silenceLimit;
    this.counters = counters;
    this.unreachable = unreachable;
    this.ended = ended;
  }

  void start() {
    thread = ThreadFallback.PROCESS.start("link-" + peer.name(), this::run);
  }

  MemberId peer() {
    return peer;
  }

  /** Keeps the connection open as if a message had just been sent, and opens it if necessary. */
  void keep(UUID clusterId) {
    reservation =
        Optional.of(new Reservation(clusterId, System.nanoTime() + IDLE_MILLIS * 1_000_000));
  }

  /** Never blocks. */
  void send(List<Message> messages) {
    // The link's thread may close the connection at any moment, in which case the send fails.
    Optional<PeerConnector.Connection> open = connection.filter(PeerConnector.Connection::isOpen);
    if (queued.get() > 0 || open.isEmpty() || !turn.tryAcquire()) {
      enqueue(messages);
    } else if (queued.get() > 0 || !fillFrame(messages)) {
      turn.release();
      enqueue(messages);
    } else {
      sendNow(open.get(), messages.size());
    }
  }

  private void enqueue(List<Message> messages) {
    for (Message message : messages) {
      if (message instanceof Message.SnapshotChunk chunk && !chunks.add(chunk)) {
        continue;
      }
      queued.incrementAndGet();
      if (!queue.offer(message)) {
        chunks.clear();
        queued.decrementAndGet();
        counters.dropped(peer.name(), 1);
        unreachable.accept(peer);
      }
    }
  }

  /**
   * Encodes the messages, and returns false if they are too large for the sender to write directly.
   */
  private boolean fillFrame(List<Message> messages) {
    frame.start(messages.getFirst().envelope().clusterId(), self, peer);
    for (Message message : messages) {
      // The link's thread would have to encode a large message a second time.
      if (isLarge(message, MOST_AT_ONCE_BYTES)) {
        return false;
      }
      frame.add(message);
      if (frame.size() > MOST_AT_ONCE_BYTES) {
        return false;
      }
    }
    return true;
  }

  /** Whether a message is a snapshot chunk, or has more than so many bytes of entries. */
  static boolean isLarge(Message message, long limitBytes) {
    if (!(message instanceof Message.AppendRequest append)) {
      return message instanceof Message.SnapshotChunk;
    }
    long bytes = 0;
    for (Entry entry : append.entries()) {
      bytes += entry.size();
    }
    return bytes > limitBytes;
  }

  private void sendNow(PeerConnector.Connection open, int messages) {
    int bytes = frame.size();
    open.send(
        frame.frame(),
        Callback.from(
            () -> {
              lastSentNanos = System.nanoTime();
              counters.sent(messages, bytes);
              turn.release();
            },
            _ -> {
              // The link's thread notices and logs the closed connection at the next message.
              open.close();
              counters.dropped(peer.name(), messages);
              turn.release();
              unreachable.accept(peer);
            }));
  }

  boolean isConnected() {
    return connection.map(PeerConnector.Connection::isOpen).orElse(false);
  }

  private void run() {
    long backoffMillis = FIRST_BACKOFF_MILLIS;
    try {
      while (!closed.get()) {
        Message first =
            queue.poll(isConnected() ? CONNECTED_LOOK_MILLIS : LOOK_MILLIS, TimeUnit.MILLISECONDS);
        if (first == null) {
          Optional<Reservation> kept =
              reservation.filter(it -> it.untilNanos() - System.nanoTime() > 0);
          if (kept.isPresent()) {
            connectInAdvance(kept.get().clusterId());
          } else if (isIdle()) {
            break;
          }
          continue;
        }
        try {
          takeTurnAndDeliver(first);
          backoffMillis = FIRST_BACKOFF_MILLIS;
        } catch (IOException | RuntimeException e) { // For example, an invalid address.
          lose(e);
          Thread.sleep(backoffMillis + ThreadLocalRandom.current().nextLong(backoffMillis));
          backoffMillis = Math.min(backoffMillis * 2, LONGEST_BACKOFF_MILLIS);
          drop();
        }
      }
    } catch (InterruptedException e) {
      log.debug("link to {} is closed", peer.name());
    } finally {
      connection.ifPresent(PeerConnector.Connection::close);
      ended.accept(this);
    }
  }

  private void connectInAdvance(UUID clusterId) throws InterruptedException {
    if (connection.filter(it -> it.isOpen() && it.isAdmitted()).isPresent()
        || System.nanoTime() - nextAdvanceNanos < 0) {
      return;
    }
    try {
      reconnect(clusterId);
    } catch (IOException | RuntimeException e) {
      nextAdvanceNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
      reportUnreachable(e);
    }
  }

  private void reconnect(UUID clusterId) throws IOException, InterruptedException {
    if (connection.isPresent()) {
      connection.get().close();
      connection = Optional.empty();
      unreachable.accept(peer);
    }
    var pongs = new PongListener(silenceLimit, () -> unreachable.accept(peer));
    connection = Optional.of(connector.connect(clusterId, peer, HttpRoute.PEER.path(), pongs));
    log.info("connected to {} at {}", peer.name(), connection.get().address());
    reportedUnreachable = false;
  }

  /** Closing the connection would lose the bytes that a slow path has not delivered yet. */
  private boolean isIdle() {
    return System.nanoTime() - lastSentNanos > IDLE_MILLIS * 1_000_000
        && turn.availablePermits() > 0
        && connection.filter(open -> open.isDelivering(lastSentNanos)).isEmpty();
  }

  private void takeTurnAndDeliver(Message first) throws IOException, InterruptedException {
    turn.acquire();
    inHand = 1;
    try {
      deliver(first);
    } finally {
      queued.addAndGet(-inHand);
      turn.release();
    }
  }

  private void deliver(Message first) throws IOException, InterruptedException {
    if (!isConnected()) {
      if (connection.isPresent()
          && System.nanoTime() - lastSentNanos < LONGEST_BACKOFF_MILLIS * 1_000_000) {
        throw new IOException(connection.get().whyClosed());
      }
      // The peer may have restarted while the link was unused. Dropping the messages of a handover
      // would hide the new leader from that peer until the next heartbeat.
      reconnect(first.envelope().clusterId());
    }
    frame.start(first.envelope().clusterId(), self, peer);
    var framedChunks = new ArrayList<Message.SnapshotChunk>();
    addToFrame(first, framedChunks);
    while (frame.size() < FRAME_TARGET_BYTES) {
      Message next = queue.poll();
      if (next == null) {
        break;
      }
      addToFrame(next, framedChunks);
      inHand++;
    }
    ByteBuffer encoded = FrameCompression.compress(frame.frame());
    int bytes = encoded.remaining();
    connection.get().send(encoded);
    lastSentNanos = System.nanoTime();
    chunks.written(framedChunks, connection.get(), lastSentNanos);
    counters.sent(inHand, bytes);
  }

  private void addToFrame(Message message, List<Message.SnapshotChunk> framedChunks) {
    frame.add(message);
    if (message instanceof Message.SnapshotChunk chunk) {
      framedChunks.add(chunk);
    }
  }

  private void lose(Exception reason) {
    connection.ifPresent(PeerConnector.Connection::close);
    connection = Optional.empty();
    reportUnreachable(reason);
    drop();
    unreachable.accept(peer);
  }

  private void reportUnreachable(Exception reason) {
    if (!reportedUnreachable) {
      reportedUnreachable = true;
      log.info(
          "cannot reach {} at {}: {}; trying again until it answers",
          peer.name(),
          connector.address(peer),
          reason.getMessage());
    }
  }

  private void drop() {
    int dropped = queue.drainTo(new ArrayList<>());
    chunks.clear();
    queued.addAndGet(-dropped);
    counters.dropped(peer.name(), dropped);
  }

  @Override
  public void close() {
    closed.set(true);
    thread.interrupt();
  }
}
