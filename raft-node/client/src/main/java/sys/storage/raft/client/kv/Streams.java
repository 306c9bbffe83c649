package sys.storage.raft.client.kv;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.stream.StreamClient;

/** Keeps the streams to the members that the client has contacted. Thread-safe. */
final class Streams implements AutoCloseable {

  /**
   * How long the client uses plain HTTP after a stream failed to open. A proxy that rejects or
   * ignores WebSockets is unlikely to change soon.
   */
  private static final Duration WITHOUT_STREAM = Duration.ofMinutes(1);

  /**
   * A handshake outlasts the attempt that began it, because a busy member needs seconds for a first
   * login. The client uses plain HTTP meanwhile, and the stream as soon as it is open.
   */
  private static final Duration HANDSHAKE = Duration.ofSeconds(30);

  private final HttpClient http;
  private final Optional<Login> login;
  private final LongSupplier clock;

  /**
   * The last handshake of each route. Threads share a handshake, because one per thread would
   * overload a new leader or a slow proxy until all of them time out.
   */
  private final Map<Route, CompletableFuture<StreamClient>> streams = new HashMap<>();

  private final Map<URI, Long> refusedNanos = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private record Route(URI node, boolean forwarding) {}

  /**
   * Creates an empty set of streams.
   *
   * @param clock a monotonic clock, in nanoseconds
   */
  Streams(HttpClient http, Optional<Login> login, LongSupplier clock) {
    this.http = http;
    this.login = login;
    this.clock = clock;
  }

  /**
   * Returns the stream to a member, and opens one if necessary.
   *
   * @param forwarding whether to ask for a stream on which a follower forwards to the leader
   * @return empty if the address supports no streams, in which case the caller must use HTTP
   * @throws ConnectException if no stream could be opened within the limit. No request was sent
   */
  Optional<StreamClient> to(URI node, boolean forwarding, Duration limit)
      throws ConnectException, InterruptedException {
    var route = new Route(node, forwarding);
    CompletableFuture<StreamClient> stream;
    synchronized (streams) {
      stream = streams.get(route);
      if (stream != null && stream.state() == Future.State.SUCCESS && stream.join().isOpen()) {
        return Optional.of(stream.join());
      }
      Long refused = refusedNanos.get(node);
      if (refused != null && clock.getAsLong() - refused < WITHOUT_STREAM.toNanos()) {
        return Optional.empty();
      }
      if (stream == null || stream.isDone()) {
        stream = open(route, limit.compareTo(HANDSHAKE) > 0 ? limit : HANDSHAKE);
        streams.put(route, stream);
      }
    }
    return await(stream, node, limit);
  }

  private CompletableFuture<StreamClient> open(Route route, Duration limit) {
    return StreamClient.open(http, route.node(), login, route.forwarding(), limit)
        .whenComplete((stream, failure) -> {
          if (failure == null || isDown(failure.getCause())) {
            refusedNanos.remove(route.node());
          } else {
            refusedNanos.put(route.node(), clock.getAsLong());
          }
          if (failure == null && closed) {
            stream.close();
          }
        });
  }

  /** A member that is down may still support streams. */
  private static boolean isDown(@Nullable Throwable failure) {
    return failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException;
  }

  private Optional<StreamClient> await(Future<StreamClient> stream, URI node, Duration limit)
      throws ConnectException, InterruptedException {
    try {
      return Optional.of(stream.get(limit.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException e) {
      refusedNanos.put(node, clock.getAsLong());
      throw notOpened("no answer within %d ms".formatted(limit.toMillis()), e);
    } catch (ExecutionException e) {
      return switch (e.getCause()) {
        case WebSocketHandshakeException unused -> Optional.empty();
        case ConnectException failure -> throw failure;
        case null, default -> throw notOpened(String.valueOf(e.getMessage()), e);
      };
    }
  }

  private static ConnectException notOpened(String reason, Exception cause) {
    var refusal = new ConnectException("no stream could be opened: " + reason);
    refusal.initCause(cause);
    return refusal;
  }

  /** Closes the stream on which a member does not forward. The next one resolves the name anew. */
  void giveUp(URI node) {
    synchronized (streams) {
      CompletableFuture<StreamClient> stream = streams.get(new Route(node, false));
      if (stream != null && stream.state() == Future.State.SUCCESS) {
        stream.join().close();
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    synchronized (streams) {
      for (CompletableFuture<StreamClient> stream : streams.values()) {
        var unused = stream.thenAccept(StreamClient::close);
      }
    }
  }
}
