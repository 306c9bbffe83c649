package sys.storage.raft.server.peers.transport;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.eclipse.jetty.websocket.api.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.engine.member.ThreadLanes;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.store.ForwardedRequest;
import sys.storage.raft.engine.store.ForwardedResponse;
import sys.storage.raft.engine.store.LeaderAccess;
import sys.storage.raft.engine.store.Store;

/**
 * A connection to a current or former leader, with the requests that are pending on it.
 *
 * <p>Silence can mean a dead path or a paused leader, and closing the connection makes the outcome
 * of every pending write unknown. A silent connection therefore first asks for a successor. If the
 * leader accepts that one, the path was at fault, and the successor takes over.
 *
 * <p>A successor also takes over when this member renews its certificate, because the leader will
 * cut this connection once the former certificate expires or loses its CA.
 */
public final class ForwardingConnection extends PongListener implements LeaderAccess.Link {

  private static final Logger log = LoggerFactory.getLogger(ForwardingConnection.class);
  private static final String LOST = "the connection to the leader broke before it answered";

  private static final Duration SUSPECT_AFTER = Duration.ofSeconds(1);
  private static final Duration SILENCE_WITH_SUCCESSOR = Duration.ofSeconds(3);
  private static final Duration SILENCE_WITHOUT_SUCCESSOR =
      Duration.ofMillis(2 * Store.TIMEOUT_MILLIS);

  private final MemberId leader;
  private final BooleanSupplier renewed;
  private final Runnable whileSuspect;
  private final AtomicLong nextId = new AtomicLong();
  private final Map<Long, Pending> asked = new ConcurrentHashMap<>();
  private final CompletableFuture<PeerConnector.Connection> connection = new CompletableFuture<>();
  private final ForwardedResponseReader reader = new ForwardedResponseReader();
  private final Outbox outbox;

  private volatile boolean closed;
  private volatile boolean suspect;
  private volatile Optional<ForwardingConnection> successor = Optional.empty();

  /**
   * @param repeatable the request, if a successor may send it again
   */
  private record Pending(
      CompletableFuture<ForwardedResponse> answer, Optional<ForwardedRequest> repeatable) {}

  /**
   * @param whileSuspect runs repeatedly while the connection needs a successor; must not block
   */
  ForwardingConnection(
      MemberId leader, MemoryAccount account, BooleanSupplier renewed, Runnable whileSuspect) {
    this.outbox = new Outbox(this::write, account, this::close);
    this.leader = leader;
    this.renewed = renewed;
    this.whileSuspect = whileSuspect;
  }

  @Override
  Duration silenceLimit() {
    return successor.isPresent() ? SILENCE_WITH_SUCCESSOR : SILENCE_WITHOUT_SUCCESSOR;
  }

  @Override
  void onLook(Duration silence) {
    suspect = silence.compareTo(SUSPECT_AFTER) >= 0 || renewed.getAsBoolean();
    if (successor.isPresent() && asked.isEmpty()) {
      close();
    } else if (successor.isEmpty() && suspect) {
      whileSuspect.run();
    }
  }

  @Override
  void onDead(String reason) {
    logBreak(reason);
    close();
  }

  boolean isHealthy() {
    return isOpen() && !suspect;
  }

  /**
   * Repeats the pending reads and renewals on another connection, which also gets all later
   * requests. Pending writes stay, because the leader may have received them.
   */
  void handOverTo(ForwardingConnection next) {
    if (isOpen() && !renewed.getAsBoolean()) {
      log.info("the connection to {} is silent, so requests use a new one", leader.name());
    }
    // These go ahead of new writes, which may block a path that drops large packets again.
    repeatOn(next);
    successor = Optional.of(next);
    repeatOn(next);
  }

  private void repeatOn(ForwardingConnection next) {
    List<ForwardedRequest> requests =
        asked.values().stream()
            .flatMap(pending -> pending.repeatable().stream())
            .sorted(Comparator.comparing(request -> request.kind() == ForwardedRequest.Kind.QUERY))
            .toList();
    for (ForwardedRequest request : requests) {
      Pending pending = asked.remove(request.id());
      if (pending != null) {
        // A query or its reply may be what blocks the path, so it goes last, and only once more.
        boolean again = request.kind() != ForwardedRequest.Kind.QUERY;
        next.send(request.kind(), request.payload(), again, pending.answer(), Runnable::run);
      }
    }
  }

  /** Sets the connection over which requests are sent from now on. */
  void opened(PeerConnector.Connection by) {
    connection.complete(by);
  }

  boolean isOpen() {
    return !closed && connection.isDone() && connection.join().isOpen();
  }

  @Override
  public CompletableFuture<ForwardedResponse> ask(
      ForwardedRequest.Kind kind, byte[] payload, Executor sender) {
    var answer = new CompletableFuture<ForwardedResponse>();
    send(kind, payload, kind.isRepeatable(), answer, sender);
    return answer;
  }

  private void send(
      ForwardedRequest.Kind kind,
      byte[] payload,
      boolean repeatable,
      CompletableFuture<ForwardedResponse> answer,
      Executor sender) {
    long id = nextId.incrementAndGet();
    var request = new ForwardedRequest(id, kind, payload);
    asked.put(id, new Pending(answer, repeatable ? Optional.of(request) : Optional.empty()));
    // The request is registered first, so that a concurrent hand-over cannot miss it.
    if (successor.isPresent()) {
      if (asked.remove(id) != null) {
        successor.get().send(kind, payload, repeatable, answer, sender);
      }
      return;
    }
    try {
      outbox.add(ForwardingCodec.head(request), payload);
    } catch (MemoryExhaustedException noRoom) {
      answered(ForwardedResponse.overloaded(id, noRoom));
    }
    outbox.flushOn(sender);
    if (closed) {
      lose();
    }
  }

  private void write(ByteBuffer part, boolean last, Callback written) {
    connection
        .join()
        .send(
            part,
            last,
            Callback.from(
                written::succeed,
                cause -> {
                  logBreak(cause);
                  written.fail(cause);
                }));
  }

  private void logBreak(Object reason) {
    if (!closed && !asked.isEmpty()) {
      log.info(
          "the connection to {} broke with {} requests pending: {}",
          leader.name(),
          asked.size(),
          reason.toString());
    }
  }

  /**
   * Completes the pending request for each response in a frame. A frame may contain many responses,
   * so the work that they trigger runs as one batch after the last of them.
   */
  @Override
  public void onWebSocketPartialBinary(ByteBuffer fragment, boolean last, Callback callback) {
    try {
      var answers = reader.read(fragment, last);
      callback.succeed();
      ThreadLanes.helpAfter(() -> answers.forEach(this::answered));
    } catch (MalformedFrameException e) {
      callback.succeed();
      log.warn("{} sent a malformed answer: {}", leader.name(), e.getMessage());
      close();
    }
  }

  private void answered(ForwardedResponse answer) {
    Pending waiting = asked.remove(answer.id());
    if (waiting != null) {
      waiting.answer().complete(answer);
    }
  }

  @Override
  public void onWebSocketClose(int statusCode, String reason, Callback callback) {
    callback.succeed();
    logBreak(statusCode + " " + reason);
    close();
  }

  @Override
  public void onWebSocketError(Throwable cause) {
    // After a failed handshake, the connector may still reach the leader at another address.
    if (connection.isDone()) {
      logBreak(cause);
      close();
    }
  }

  /**
   * Closes the connection. Pending requests end with an unknown outcome, because they may have been
   * executed.
   */
  void close() {
    closed = true;
    outbox.close();
    if (connection.isDone()) {
      connection.join().close();
    }
    lose();
  }

  private void lose() {
    for (long id : asked.keySet()) {
      answered(ForwardedResponse.unknown(id, LOST));
    }
  }
}
