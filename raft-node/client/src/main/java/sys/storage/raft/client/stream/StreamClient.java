package sys.storage.raft.client.stream;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import sys.storage.raft.client.Login;

/**
 * A connection to {@code GET /stream} on one member, which many threads can share. Requests that
 * are made while a frame is being sent are batched into the next frame.
 */
public final class StreamClient implements AutoCloseable {

  /**
   * The connection is closed if a request times out after at least this long, and no frame has
   * arrived from the member in the meantime.
   */
  static final Duration SILENCE = Duration.ofSeconds(1);

  private final Inbox inbox = new Inbox();
  private final AtomicLong nextId = new AtomicLong(1);
  private final Map<Long, CompletableFuture<StreamReply>> waiting = new ConcurrentHashMap<>();
  private final Object lock = new Object();
  private final Queue<Queued> queue = new ArrayDeque<>();
  private boolean sending;
  private volatile Optional<WebSocket> socket = Optional.empty();
  private volatile Optional<IOException> broken = Optional.empty();

  /** The member's reason, if it has closed the stream with {@link StreamCodec#SENT_AWAY}. */
  private volatile Optional<String> sentAway = Optional.empty();

  private volatile long lastFrameNanos = System.nanoTime();

  /** When the last frame arrived, or when a request was last sent with no other one pending. */
  private volatile long waitingSinceNanos = System.nanoTime();

  private record Queued(StreamRequest request, int bytes) {}

  private StreamClient() {}

  /**
   * Opens a stream, and blocks until the connection is established.
   *
   * @param node the member's address, {@code http://host:8080}
   * @throws WebSocketHandshakeException if the server responds, but does not support streams
   * @throws ConnectException if the connection cannot be established
   * @throws HttpConnectTimeoutException if connecting times out
   * @throws HttpTimeoutException if the server accepts the connection, but does not respond
   * @throws IOException if the connection breaks during the handshake
   */
  public static StreamClient connect(HttpClient http, URI node, Duration limit)
      throws IOException, InterruptedException {
    return connect(http, node, Optional.empty(), limit);
  }

  /**
   * Opens a stream, and authenticates with the login if one is given.
   *
   * @see #connect(HttpClient, URI, Duration)
   */
  public static StreamClient connect(
      HttpClient http, URI node, Optional<Login> login, Duration limit)
      throws IOException, InterruptedException {
    return await(open(http, node, login, false, limit), node, limit);
  }

  /**
   * Opens a stream on which a follower forwards operations to the leader.
   *
   * @see #connect(HttpClient, URI, Duration)
   */
  public static StreamClient connectForwarding(
      HttpClient http, URI node, Optional<Login> login, Duration limit)
      throws IOException, InterruptedException {
    return await(open(http, node, login, true, limit), node, limit);
  }

  /**
   * Begins to open a stream. The future fails as {@link #connect(HttpClient, URI, Duration)} does.
   *
   * @param forwarding whether a follower forwards operations to the leader
   */
  public static CompletableFuture<StreamClient> open(
      HttpClient http, URI node, Optional<Login> login, boolean forwarding, Duration limit) {
    var client = new StreamClient();
    URI stream = URI.create("ws" + node.toString().substring("http".length()) + "/stream");
    WebSocket.Builder builder =
        http.newWebSocketBuilder()
            .connectTimeout(limit)
            .subprotocols(forwarding ? StreamCodec.FORWARDING : StreamCodec.REDIRECTING);
    login.ifPresent(it -> builder.header("Authorization", it.authorization()));
    return builder
        .buildAsync(stream, client.inbox)
        .thenApply(socket -> {
          client.socket = Optional.of(socket);
          return client;
        });
  }

  private static StreamClient await(
      CompletableFuture<StreamClient> opening, URI node, Duration limit)
      throws IOException, InterruptedException {
    boolean opened = false;
    try {
      StreamClient client = opening.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      opened = true;
      return client;
    } catch (TimeoutException e) {
      throw new HttpTimeoutException(
          "no stream could be opened to %s within %d ms".formatted(node, limit.toMillis()));
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IOException("no stream could be opened to " + node, e.getCause());
    } finally {
      if (!opened) {
        var unused = opening.thenAccept(StreamClient::close); // In case it still opens later.
      }
    }
  }

  /** Returns whether the stream still accepts requests. */
  public boolean isOpen() {
    return broken.isEmpty();
  }

  /** Returns how long requests have waited without a frame from the member, or 0 if none waits. */
  public long silentNanos() {
    return waiting.isEmpty() ? 0 : System.nanoTime() - waitingSinceNanos;
  }

  /**
   * Sends a request and blocks until the reply arrives.
   *
   * @param request builds the request from the ID that its reply will carry
   * @throws IllegalArgumentException if the key is too long for a stream
   * @throws IOException if no reply arrived in time or the connection broke. The member may or may
   *     not have executed the request
   */
  public StreamReply ask(LongFunction<StreamRequest> request, Duration limit)
      throws IOException, InterruptedException {
    long askedNanos = System.nanoTime();
    CompletableFuture<StreamReply> reply = send(request);
    try {
      return reply.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      if (limit.compareTo(SILENCE) >= 0 && lastFrameNanos - askedNanos < 0) {
        // A host that has disappeared or changed its address never closes its old connections.
        fail(new IOException("the member sent nothing for %d ms".formatted(limit.toMillis())));
      }
      throw new IOException("no reply within %d ms".formatted(limit.toMillis()), e);
    } catch (ExecutionException e) {
      throw new IOException("the stream broke", e.getCause());
    } finally {
      reply.cancel(false);
    }
  }

  /**
   * Sends a request without waiting for the reply.
   *
   * @param request builds the request from the ID that its reply will carry
   * @return the reply. The future fails with an {@link IOException} if the connection breaks, and
   *     the member may or may not have executed the request. Cancel the future if you stop waiting
   *     for it
   * @throws IllegalArgumentException if the key is too long for a stream
   */
  public CompletableFuture<StreamReply> send(LongFunction<StreamRequest> request) {
    long id = nextId.getAndIncrement();
    StreamRequest numbered = request.apply(id);
    int bytes = StreamCodec.bytesOf(numbered);
    var reply = new CompletableFuture<StreamReply>();
    if (waiting.isEmpty()) {
      waitingSinceNanos = System.nanoTime();
    }
    waiting.put(id, reply);
    var unused = reply.whenComplete((unusedReply, unusedFailure) -> waiting.remove(id));
    // Check only after registering the future, so that any later failure completes it too.
    broken.ifPresentOrElse(reason -> end(id, reply, reason), () -> enqueue(numbered, bytes));
    return reply;
  }

  private void enqueue(StreamRequest request, int bytes) {
    synchronized (lock) {
      queue.add(new Queued(request, bytes));
      if (sending) {
        return;
      }
      sending = true;
    }
    sendWaiting();
  }

  /** Makes new requests queue up. Returns whether the caller must then send the queue. */
  private boolean holdBack() {
    synchronized (lock) {
      boolean idle = !sending;
      sending = true;
      return idle;
    }
  }

  /** Sends queued requests until the queue is empty. Only one thread runs this at a time. */
  private void sendWaiting() {
    while (true) {
      List<StreamRequest> batch = nextBatch();
      if (batch.isEmpty()) {
        return;
      }
      CompletableFuture<WebSocket> sent =
          socket.orElseThrow().sendBinary(StreamCodec.encodeRequests(batch), true);
      if (!sent.isDone() || sent.isCompletedExceptionally()) {
        var unused =
            sent.whenComplete((unusedSocket, failure) -> goOn(Optional.ofNullable(failure)));
        return;
      }
    }
  }

  private void goOn(Optional<Throwable> failure) {
    failure.ifPresentOrElse(
        reason -> fail(new IOException("cannot send", reason)), this::sendWaiting);
  }

  /** Takes the requests for one frame. After an empty result, the next request restarts sending. */
  private List<StreamRequest> nextBatch() {
    synchronized (lock) {
      var batch = new ArrayList<StreamRequest>();
      int bytes = 0;
      while (!queue.isEmpty() && bytes < StreamCodec.FRAME_TARGET_BYTES) {
        Queued next = queue.remove();
        bytes += next.bytes();
        batch.add(next.request());
      }
      sending = !batch.isEmpty();
      return batch;
    }
  }

  private void fail(IOException reason) {
    if (broken.isEmpty()) {
      broken = Optional.of(reason);
    }
    socket.ifPresent(WebSocket::abort);
    waiting.forEach((id, reply) -> end(id, reply, reason));
  }

  private void end(long id, CompletableFuture<StreamReply> reply, IOException reason) {
    sentAway
        .map(text -> text.getBytes(StandardCharsets.UTF_8))
        .ifPresentOrElse(
            text -> reply.complete(new StreamReply(id, StreamReply.Status.NO_LEADER, 0, 0, text)),
            () -> reply.completeExceptionally(reason));
  }

  @Override
  public void close() {
    fail(new IOException("the stream was closed"));
  }

  /** Receives the replies. Only one thread calls this listener at a time. */
  private final class Inbox implements WebSocket.Listener {

    private ByteBuffer frame = ByteBuffer.allocate(8 << 10);

    @Override
    public CompletionStage<?> onBinary(WebSocket from, ByteBuffer data, boolean last) {
      lastFrameNanos = System.nanoTime();
      waitingSinceNanos = lastFrameNanos;
      try {
        take(data);
        if (last) {
          deliver(StreamCodec.decodeReplies(frame.flip()));
          frame.clear();
        }
        from.request(1);
      } catch (IOException | IllegalArgumentException e) {
        fail(new IOException("the member sent an invalid reply frame", e));
      }
      return CompletableFuture.allOf();
    }

    private void take(ByteBuffer data) throws IOException {
      if (data.remaining() > frame.remaining()) {
        int needed = frame.position() + data.remaining();
        if (needed > StreamCodec.MAX_FRAME_BYTES) {
          throw new IOException(
              "a frame is longer than %d bytes".formatted(StreamCodec.MAX_FRAME_BYTES));
        }
        frame = ByteBuffer.allocate(Math.max(needed, 2 * frame.capacity())).put(frame.flip());
      }
      frame.put(data);
    }

    /** Completes the futures, and batches the requests that they trigger into one frame. */
    private void deliver(List<StreamReply> replies) {
      boolean holds = holdBack();
      try {
        replies.forEach(this::deliver);
      } finally {
        if (holds) {
          sendWaiting();
        }
      }
    }

    private void deliver(StreamReply reply) {
      CompletableFuture<StreamReply> waiter = waiting.get(reply.id());
      if (waiter != null) {
        waiter.complete(reply);
      }
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
      fail(new IOException("the member sent a text message instead of a binary reply frame"));
      return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
      if (code == StreamCodec.SENT_AWAY) {
        sentAway = Optional.of(reason);
      }
      fail(new IOException("the member closed the stream: %d %s".formatted(code, reason)));
      return CompletableFuture.allOf();
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
      fail(new IOException("the stream broke", error));
    }
  }
}
