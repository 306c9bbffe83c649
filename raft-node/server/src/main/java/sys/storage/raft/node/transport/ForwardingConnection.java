package sys.storage.raft.node.transport;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.websocket.api.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.node.member.ThreadLanes;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.memory.MemoryExhaustedException;
import sys.storage.raft.node.store.ForwardedRequest;
import sys.storage.raft.node.store.ForwardedResponse;
import sys.storage.raft.node.store.LeaderAccess;
import sys.storage.raft.node.store.Store;

/** A connection to a current or former leader, with the requests that are pending on it. */
public final class ForwardingConnection extends PongListener implements LeaderAccess.Link {

  private static final Logger log = LoggerFactory.getLogger(ForwardingConnection.class);
  private static final String LOST = "the connection to the leader broke before it answered";

  private final MemberId leader;
  private final AtomicLong nextId = new AtomicLong();
  private final Map<Long, CompletableFuture<ForwardedResponse>> asked = new ConcurrentHashMap<>();
  private final CompletableFuture<PeerConnector.Connection> connection = new CompletableFuture<>();
  private final ForwardedResponseReader reader = new ForwardedResponseReader();
  private final Outbox outbox;

  private volatile boolean closed;

  ForwardingConnection(MemberId leader, MemoryAccount account) {
    this.outbox = new Outbox(this::write, account, this::close);
    this.leader = leader;
  }

  /**
   * The limit is longer than for Raft's messages. A ping can wait behind megabytes of commands, and
   * closing this connection makes the outcome of every pending write unknown.
   */
  @Override
  Duration silenceLimit() {
    return Duration.ofMillis(2 * Store.TIMEOUT_MILLIS);
  }

  @Override
  public int highestLevel() {
    return connection.join().highestLevel();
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
    long id = nextId.incrementAndGet();
    var answer = new CompletableFuture<ForwardedResponse>();
    asked.put(id, answer);
    try {
      outbox.add(ForwardingCodec.head(new ForwardedRequest(id, kind, payload)), payload);
    } catch (MemoryExhaustedException noRoom) {
      answered(ForwardedResponse.overloaded(id, noRoom));
    }
    outbox.flushOn(sender);
    if (closed) {
      lose();
    }
    return answer;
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
    heard();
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
    CompletableFuture<ForwardedResponse> waiting = asked.remove(answer.id());
    if (waiting != null) {
      waiting.complete(answer);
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
    logBreak(cause);
    close();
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
