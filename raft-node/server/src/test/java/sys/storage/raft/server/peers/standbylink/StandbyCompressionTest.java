package sys.storage.raft.server.peers.standbylink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.AtomicLongMap;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.http.HttpRoute;
import sys.storage.raft.server.testing.Values;

class StandbyCompressionTest {

  private static final int VALUE_BYTES = 1 << 20;

  private final Path root;
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final PrimaryAccess access =
      PrimaryAccess.of("test", List.of("http://127.0.0.1:" + server.getAddress().getPort()));
  private final AtomicLongMap<String> bytesByPath = AtomicLongMap.create();
  private final Random random = new Random(1);

  StandbyCompressionTest(@TempDir Path root) throws IOException {
    this.root = root;
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aStandbyReceivesJsonInAtMostHalfOfItsBytes() throws Exception {
    try (Region primary = Region.of(root.resolve("a"), 1);
        Region standby = Region.of(root.resolve("b"), 1)) {
      URI target = primary.cluster().leader().api();
      server.createContext("/", exchange -> relay(exchange, target));
      putJson(primary, "in the snapshot");
      standby.tell(access);
      standby.follow();
      standby.awaitCopyOf(primary);
      putJson(primary, "in the log");
      standby.awaitCopyOf(primary);

      for (HttpRoute route : List.of(HttpRoute.STANDBY_SNAPSHOT, HttpRoute.STANDBY_LOG)) {
        assertThat(bytesByPath.get(route.path()))
            .as(route.path())
            .isBetween(VALUE_BYTES / 10L, VALUE_BYTES / 2L);
      }
    }
  }

  @Test
  void aCallerThatDoesNotAcceptGzipReceivesPlainBytes() throws Exception {
    try (Region primary = Region.of(root, 1)) {
      putJson(primary, "k");
      URI snapshot = primary.cluster().leader().api().resolve(HttpRoute.STANDBY_SNAPSHOT.path());

      assertThat(call("POST", snapshot, List.of()).body()).hasSizeGreaterThan(VALUE_BYTES);
      assertThat(call("POST", snapshot, List.of("br, gzip;q=0")).body())
          .hasSizeGreaterThan(VALUE_BYTES);
    }
  }

  @Test
  void theLimitOfAPageAppliesAfterDecompression() throws Exception {
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().set("Content-Encoding", "gzip");
          exchange.sendResponseHeaders(200, 0);
          try (var body = new GZIPOutputStream(exchange.getResponseBody())) {
            body.write(new byte[17 << 20]);
          }
        });
    try (var client = new HttpPrimaryClient(access, Optional.empty())) {
      assertThatThrownBy(() -> client.read(new UUID(0, 1), 0))
          .hasMessageContaining("a page of the log exceeds 16777216 bytes");
    }
  }

  private void putJson(Region region, String key) {
    var _ = region.etcd().put(key, new String(Values.json(random, VALUE_BYTES), UTF_8));
  }

  private void relay(HttpExchange exchange, URI target) throws IOException {
    try (exchange) {
      HttpResponse<byte[]> response =
          call(
              exchange.getRequestMethod(),
              target.resolve(exchange.getRequestURI()),
              exchange.getRequestHeaders().getOrDefault("Accept-Encoding", List.of()));
      bytesByPath.addAndGet(exchange.getRequestURI().getPath(), response.body().length);
      response
          .headers()
          .firstValue("Content-Encoding")
          .ifPresent(it -> exchange.getResponseHeaders().set("Content-Encoding", it));
      exchange.sendResponseHeaders(response.statusCode(), 0);
      exchange.getResponseBody().write(response.body());
    }
  }

  private static HttpResponse<byte[]> call(String method, URI uri, List<String> encodings) {
    var request = HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody());
    encodings.forEach(it -> request.header("Accept-Encoding", it));
    return TestNode.HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
  }
}
