package sys.storage.raft.server.http.stream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.websocket.api.Callback;
import org.eclipse.jetty.websocket.api.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.client.stream.StreamCodec;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.engine.resources.fairness.Holder;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.server.http.jetty.WebSocketSpool;
import sys.storage.raft.server.process.telemetry.StreamMetrics;

/**
 * The receiving side of a {@code /stream} WebSocket. A frame is processed once it is complete and
 * {@link StreamConnection} has accepted all requests of the previous frame. The class is public
 * because Jetty calls it by reflection.
 */
public final class StreamWebSocketListener implements Session.Listener {

  private static final Logger log = LoggerFactory.getLogger(StreamWebSocketListener.class);

  private static final int MALFORMED = 1007;
  private static final int WRONG_TYPE = 1003;
  private static final int TOO_LARGE = 1009;
  private static final int TRY_AGAIN_LATER = 1013;

  /** The objects of the smallest requests take about this many times their encoded size. */
  private static final int DECODED_COPIES = 4;

  /** The heap that a WebSocket takes besides its connection. */
  private static final int SESSION_BYTES = 4 << 10;

  private final Function<Session, StreamConnection> opener;
  private final Consumer<StreamConnection> whenClosed;
  private final MemoryAccount memory;
  private final StreamMetrics metrics;
  private final WebSocketSpool inbox;
  private final Reservation charge;

  /** Present while the stream is open. */
  private volatile Optional<Open> open = Optional.empty();

  private record Open(Session session, StreamConnection connection) {}

  StreamWebSocketListener(
      Function<Session, StreamConnection> opener,
      Consumer<StreamConnection> whenClosed,
      Holder holder,
      MemoryAccount memory,
      StreamMetrics metrics) {
    this.whenClosed = whenClosed;
    this.opener = opener;
    this.memory = memory;
    this.charge = memory.newReservation(holder);
    this.inbox = new WebSocketSpool(memory);
    this.metrics = metrics;
  }

  @Override
  public void onWebSocketOpen(Session session) {
    open = Optional.of(new Open(session, opener.apply(session)));
    metrics.opened();
    if (!charge.tryCharge(SESSION_BYTES, MemoryAccount.LONG_LIVED_FILL)) {
      close(TRY_AGAIN_LATER, String.valueOf(charge.refusal().getMessage()));
      return;
    }
    session.demand();
  }

  /**
   * Collects one part of a frame. A large frame is collected on another thread, because it is
   * buffered in a file and the selector thread must not wait for the disk.
   */
  @Override
  public void onWebSocketPartialBinary(ByteBuffer part, boolean last, Callback callback) {
    Open stream = open.orElseThrow();
    if (Invocable.isNonBlockingInvocation()
        && inbox.bytes() + part.remaining() > MemoryPool.SMALL_BYTES) {
      apart(() -> collect(stream, part, last, callback));
    } else {
      collect(stream, part, last, callback);
    }
  }

  private void collect(Open stream, ByteBuffer part, boolean last, Callback callback) {
    if (inbox.bytes() + part.remaining() > StreamCodec.MAX_FRAME_BYTES) {
      callback.succeed();
      close(TOO_LARGE, "a frame must not exceed %d bytes".formatted(StreamCodec.MAX_FRAME_BYTES));
      return;
    }
    try {
      inbox.add(part);
    } catch (IOException e) {
      callback.succeed();
      close(TRY_AGAIN_LATER, "no room for the frame: " + e.getMessage());
      return;
    }
    callback.succeed();
    if (last) {
      take(stream);
    } else {
      stream.session().demand();
    }
  }

  /**
   * Processes a complete frame. A small frame is processed on this thread. A larger frame may have
   * to wait for memory, so it goes to another thread.
   */
  private void take(Open stream) {
    int bytes = inbox.bytes();
    if (bytes <= MemoryPool.SMALL_BYTES) {
      decode().ifPresent(requests -> accept(stream, requests));
    } else {
      apart(() -> takeLarge(stream, bytes));
    }
  }

  private void takeLarge(Open stream, int bytes) {
    Reservation taken = memory.newReservation(Share.FRAMES);
    try {
      taken.take((long) bytes * DECODED_COPIES);
      decode()
          .ifPresent(requests -> {
            stream.connection().accept(requests);
            stream.session().demand();
          });
    } finally {
      taken.giveBack();
    }
  }

  private void accept(Open stream, List<StreamRequest> requests) {
    List<StreamRequest> late = stream.connection().acceptAtOnce(requests);
    if (late.isEmpty()) {
      stream.session().demand();
    } else {
      apart(() -> {
        stream.connection().accept(late);
        stream.session().demand();
      });
    }
  }

  /**
   * Runs blocking work on a new thread. If the work throws an exception, only this stream is
   * closed. An {@link Error} is not caught, and stops the node.
   */
  private void apart(Runnable work) {
    Thread.ofVirtual()
        .name("stream")
        .start(() -> {
          try {
            work.run();
          } catch (RuntimeException e) {
            close(TRY_AGAIN_LATER, String.valueOf(e.getMessage()));
          }
        });
  }

  private Optional<List<StreamRequest>> decode() {
    try {
      return Optional.of(StreamCodec.decodeRequests(inbox.take()));
    } catch (IllegalArgumentException e) {
      close(MALFORMED, "malformed frame: " + e.getMessage());
    } catch (IOException e) {
      close(TRY_AGAIN_LATER, "the frame was lost: " + e.getMessage());
    }
    return Optional.empty();
  }

  @Override
  public void onWebSocketPartialText(String part, boolean last) {
    close(WRONG_TYPE, "only binary frames are accepted");
  }

  private void close(int code, String reason) {
    inbox.close();
    open.ifPresent(stream -> stream.session().close(code, reason, Callback.NOOP));
  }

  @Override
  public void onWebSocketError(Throwable cause) {
    log.debug("a stream broke: {}", cause.toString());
  }

  @Override
  public void onWebSocketClose(int code, String reason, Callback callback) {
    open.ifPresent(_ -> metrics.closed());
    open.map(Open::connection).ifPresent(whenClosed);
    open = Optional.empty();
    inbox.close();
    charge.close();
    callback.succeed();
  }
}
