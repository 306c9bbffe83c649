package sys.storage.raft.client.kv;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.stream.StreamClient;

/** Keeps the streams to the members that the client has contacted. Thread-safe. */
final class Streams implements AutoCloseable {

  /**
   * How long the client uses plain HTTP after a stream failed to open. A proxy that rejects or
   * ignores WebSockets is unlikely to change soon.
   */
  private static final Duration WITHOUT_STREAM = Duration.ofMinutes(1);

  private final HttpClient http;
  private final Optional<Login> login;
  private final LongSupplier clock;
  private final Map<Route, StreamClient> open = new HashMap<>();
  private final Map<URI, Long> refusedNanos = new ConcurrentHashMap<>();
  private boolean closed;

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
   * @throws ConnectException if no stream could be opened. No request was sent
   * @throws HttpConnectTimeoutException if connecting took longer than the limit. No request was
   *     sent
   */
  Optional<StreamClient> to(URI node, boolean forwarding, Duration limit)
      throws ConnectException, HttpConnectTimeoutException, InterruptedException {
    Long refused = refusedNanos.get(node);
    if (refused != null && clock.getAsLong() - refused < WITHOUT_STREAM.toNanos()) {
      return Optional.empty();
    }
    var route = new Route(node, forwarding);
    synchronized (open) {
      StreamClient stream = open.get(route);
      if (stream != null && stream.isOpen()) {
        return Optional.of(stream);
      }
    }
    try {
      return Optional.of(
          shared(
              route,
              forwarding
                  ? StreamClient.connectForwarding(http, node, login, limit)
                  : StreamClient.connect(http, node, login, limit)));
    } catch (WebSocketHandshakeException e) {
      refusedNanos.put(node, clock.getAsLong());
      return Optional.empty();
    } catch (ConnectException | HttpConnectTimeoutException e) {
      throw e; // The member is down, but it may still support streams.
    } catch (IOException e) {
      refusedNanos.put(node, clock.getAsLong());
      var refusal = new ConnectException("no stream could be opened: " + e.getMessage());
      refusal.initCause(e);
      throw refusal;
    }
  }

  /** Registers a new stream. If several threads opened one concurrently, the first is kept. */
  private StreamClient shared(Route route, StreamClient fresh) {
    synchronized (open) {
      StreamClient first = open.get(route);
      if (closed || (first != null && first.isOpen())) {
        fresh.close();
      } else {
        first = fresh;
        open.put(route, fresh);
      }
      return first == null ? fresh : first;
    }
  }

  @Override
  public void close() {
    synchronized (open) {
      closed = true;
      open.values().forEach(StreamClient::close);
    }
  }
}
