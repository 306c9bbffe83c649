package sys.storage.raft.server.testing;

import static sys.storage.harness.patience.Eventually.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import sys.storage.raft.server.TestNode;

/** A WebSocket to the JSON gateway of a member or of etcd. */
public final class GatewaySocket implements WebSocket.Listener, AutoCloseable {

  /** Stands in the received messages for the end of the connection. */
  public static final String CLOSED = "closed";

  public static final String PONG = "pong";

  private final Queue<String> received = new ConcurrentLinkedQueue<>();
  private final StringBuilder partial = new StringBuilder();
  private final CompletableFuture<WebSocket> socket = new CompletableFuture<>();

  private GatewaySocket() {}

  public static GatewaySocket open(String address, String path) {
    return open(TestNode.HTTP, "ws://" + address + path, UnaryOperator.identity());
  }

  public static GatewaySocket open(
      HttpClient client, String uri, UnaryOperator<WebSocket.Builder> options) {
    var opened = new GatewaySocket();
    opened.socket.complete(
        options.apply(client.newWebSocketBuilder()).buildAsync(URI.create(uri), opened).join());
    return opened;
  }

  public WebSocket socket() {
    return socket.join();
  }

  public void send(String message) {
    socket().sendText(message, true).join();
  }

  public String next() {
    await("a WebSocket message")
        .atMost(TestCluster.PATIENCE)
        .pollInterval(Duration.ofMillis(2))
        .until(() -> !received.isEmpty());
    return received.remove();
  }

  @Override
  public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
    partial.append(part);
    if (last) {
      received.add(partial.toString());
      partial.setLength(0);
    }
    return more(from);
  }

  @Override
  public CompletionStage<?> onPong(WebSocket from, ByteBuffer message) {
    received.add(PONG);
    return more(from);
  }

  @Override
  public CompletionStage<?> onClose(WebSocket from, int status, String reason) {
    received.add(CLOSED);
    return more(from);
  }

  private static CompletionStage<?> more(WebSocket from) {
    from.request(1);
    return CompletableFuture.completedFuture(true);
  }

  @Override
  public void onError(WebSocket from, Throwable error) {
    received.add(CLOSED);
  }

  @Override
  public void close() {
    socket().abort();
  }
}
