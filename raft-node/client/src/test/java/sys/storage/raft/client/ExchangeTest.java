package sys.storage.raft.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.patience.Patience;

@Tag("long")
class ExchangeTest {

  private static final Duration LIMIT = Duration.ofMillis(30);

  /** Whoever is told that nothing was sent may send again; with doubt that is not safe. */
  @Test
  void aRequestThatFoundNoConnectionInTimeWasCertainlyNotSent() throws IOException {
    List<SocketChannel> waiting = new ArrayList<>();
    try (HttpClient http = HttpClient.newHttpClient();
        ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      fill(full, waiting);
      for (int i = 0; i < 20; i++) {
        assertThatThrownBy(() -> Exchange.send(http, to(full), LIMIT, 100))
            .isInstanceOf(HttpConnectTimeoutException.class);
      }
      var withLongerTimeout =
          HttpRequest.newBuilder(to(full).uri()).timeout(Duration.ofSeconds(10)).build();
      assertThatThrownBy(() -> Exchange.send(http, withLongerTimeout, LIMIT, 100))
          .isInstanceOf(HttpConnectTimeoutException.class);
    } finally {
      for (SocketChannel channel : waiting) {
        channel.close();
      }
    }
  }

  /** Like the lookup of a host name, a proxy selector blocks where the JDK's timeout cannot act. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBlockedLookupTimesOut(boolean virtualCaller) throws Exception {
    var proxies = new CompletableFuture<List<Proxy>>();
    var blocked =
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI uri) {
            return proxies.join();
          }

          @Override
          public void connectFailed(URI uri, SocketAddress proxy, IOException failure) {}
        };
    HttpClient http = HttpClient.newBuilder().proxy(blocked).build();
    var request = HttpRequest.newBuilder(UnreliableServer.nobody()).build();
    var call = new FutureTask<>(() -> Exchange.send(http, request, LIMIT, 100));
    try {
      (virtualCaller ? Thread.ofVirtual() : Thread.ofPlatform()).start(call);
      assertThat(call)
          .failsWithin(Patience.stretched(Duration.ofSeconds(10)))
          .withThrowableThat()
          .withCauseExactlyInstanceOf(HttpTimeoutException.class);
    } finally {
      proxies.complete(List.of(Proxy.NO_PROXY));
      http.shutdownNow();
    }
  }

  @Test
  void aTimeoutClosesTheConnection() throws Exception {
    var closed = new CompletableFuture<Boolean>();
    UnreliableServer.Reaction stall =
        (request, client) -> {
          try {
            UnreliableServer.stallInTheBody("a body").to(request, client);
          } finally {
            closed.complete(true);
          }
        };
    Duration limit = Patience.stretched(Duration.ofSeconds(2));
    try (HttpClient http = HttpClient.newHttpClient();
        var server = new UnreliableServer().then(stall)) {
      var request = HttpRequest.newBuilder(server.uri()).build();
      assertThatThrownBy(() -> Exchange.send(http, request, limit, 100))
          .isInstanceOf(HttpTimeoutException.class);
      assertThat(closed).succeedsWithin(limit.multipliedBy(5));
    }
  }

  @Test
  void aResponseOfExactlyTheLimitIsRead() throws Exception {
    assertThat(fetch(100_000, 100_000)).hasSize(100_000);
  }

  @Test
  void aResponseAboveTheLimitFails() {
    assertThatThrownBy(() -> fetch(100_001, 100_000))
        .isInstanceOf(IOException.class)
        .hasMessage("the response is longer than 100000 bytes");
  }

  @Test
  void aMalformedLengthFailsLikeAnyBrokenResponse() throws IOException {
    byte[] head = "HTTP/1.1 200 x\r\nContent-Length: many\r\n\r\n".getBytes(UTF_8);
    try (var server = new UnreliableServer().then((_, it) -> it.getOutputStream().write(head));
        HttpClient http = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(server.uri()).build();
      assertThatThrownBy(() -> Exchange.send(http, request, Duration.ofSeconds(20), 100))
          .isInstanceOf(IOException.class);
      http.shutdownNow();
    }
  }

  /** Fetches a chunked body, whose size the client cannot know in advance. */
  private static byte[] fetch(int bytes, long maxBytes) throws Exception {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(new byte[bytes]);
          }
        });
    server.start();
    try (HttpClient http = HttpClient.newHttpClient()) {
      var uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
      Duration limit = Patience.stretched(Duration.ofSeconds(20));
      return Exchange.send(http, HttpRequest.newBuilder(uri).build(), limit, maxBytes).body();
    } finally {
      server.stop(0);
    }
  }

  /** Connects until the server's queue takes no more: further ones hang. */
  private static void fill(ServerSocket server, List<SocketChannel> waiting) throws IOException {
    var address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    for (int i = 0; i < 8; i++) {
      SocketChannel channel = SocketChannel.open();
      waiting.add(channel);
      channel.configureBlocking(false);
      channel.connect(address);
    }
  }

  private static HttpRequest to(ServerSocket server) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getLocalPort())).build();
  }
}
