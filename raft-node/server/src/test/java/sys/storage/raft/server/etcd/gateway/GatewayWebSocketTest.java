package sys.storage.raft.server.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.GatewaySocket;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** Calls of the etcd API over WebSockets, as browsers and Vitastor make them. */
class GatewayWebSocketTest extends SharedCluster {

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.withEtcd(directory, 1);
  }

  private GatewaySocket open(String path) {
    return GatewaySocket.open(cluster().leader().etcd(), path);
  }

  private EtcdClient client() {
    return cluster().etcd(cluster().leader());
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String watch(String key) {
    return "{\"create_request\":{\"key\":\"%s\"}}".formatted(base64(key));
  }

  /** The three sizes need the three forms of a frame's length. */
  @Test
  void aPageOfTheSameOriginGetsEachEventAsOneMessage() {
    String uri = "ws://" + cluster().leader().etcd() + "/v3/watch";
    try (var socket =
        GatewaySocket.open(
            TestNode.HTTP, uri, it -> it.header("Origin", "http://" + cluster().leader().etcd()))) {
      socket.send(watch("sizes"));
      assertThat(socket.next()).contains("\"created\":true");

      for (int size : List.of(1, 20_000, 900_000)) {
        client().put("sizes", "v".repeat(size));

        assertThat(socket.next())
            .startsWith("{\"result\":")
            .endsWith(base64("v".repeat(size)) + "\"}}]}}");
      }
    }
  }

  @Test
  void manyRenewalsThatAreSentAtOnceAreAllAnswered() {
    long lease = client().grant(1_000);
    try (var socket = open("/v3/lease/keepalive")) {
      IntStream.range(0, 500).forEach(_ -> socket.send("{\"ID\":\"%d\"}".formatted(lease)));

      IntStream.range(0, 500).forEach(_ -> assertThat(socket.next()).contains("\"TTL\":\"1000\""));
    }
  }

  @Test
  void aMessageMayComeInFragmentsWithAPingBetweenThem() {
    try (var socket = open("/v3beta/watch")) {
      socket.socket().sendText(watch("k").substring(0, 9), false).join();
      socket.socket().sendPing(ByteBuffer.allocate(3)).join();
      socket.send(watch("k").substring(9));

      assertThat(List.of(socket.next(), socket.next())).first().isEqualTo(GatewaySocket.PONG);
    }
  }

  /** The put keeps the member busy, so that it has read the last request before it upgrades. */
  @Test
  void aRequestPipelinedBehindAnUpgradeIsDropped() throws IOException {
    String put =
        "POST /v3/kv/put HTTP/1.1\r\nHost: member\r\nContent-Length: 14\r\n\r\n{\"key\":\"cA==\"}";
    String upgrade =
        """
        GET /v3/watch HTTP/1.1\r
        Host: member\r
        Connection: Upgrade\r
        Upgrade: websocket\r
        Sec-WebSocket-Version: 13\r
        Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
        \r
        """;
    byte[] ping = {(byte) 0x89, (byte) 0x80, 0, 0, 0, 0};
    int pong = 0x8a;
    URI member = URI.create("http://" + cluster().leader().etcd());
    try (var socket = new Socket(member.getHost(), member.getPort())) {
      socket.setSoTimeout((int) Patience.stretched(TestCluster.PATIENCE).toMillis());
      socket.getOutputStream().write((put + upgrade + put).getBytes(StandardCharsets.UTF_8));
      readPast(socket, "101 Switching Protocols");
      readPast(socket, "\r\n\r\n");

      socket.getOutputStream().write(ping);

      assertThat(socket.getInputStream().read()).isEqualTo(pong);
    }
  }

  private static void readPast(Socket socket, String text) throws IOException {
    var received = new StringBuilder();
    while (received.indexOf(text) < 0) {
      int next = socket.getInputStream().read();
      assertThat(next).as("the byte after %s", received).isNotNegative();
      received.append((char) next);
    }
  }

  @Test
  void aUnaryCallIsAnsweredAndClosed() {
    try (var socket = open("/v3/kv/put")) {
      socket.send("{\"key\":\"%s\"}".formatted(base64("unary")));

      assertThat(socket.next()).startsWith("{\"header\":");
      assertThat(socket.next()).isEqualTo(GatewaySocket.CLOSED);
      assertThat(client().get("unary")).hasSize(1);
    }
  }

  @Test
  void aMalformedOrOversizedMessageEndsTheCallWithAnError() {
    Map.of(
            "{\"create_request\":5}",
            "syntax error",
            watch("k".repeat(13_000)),
            "exceeds 16384 bytes")
        .forEach((message, error) -> {
          try (var socket = open("/v3/watch")) {
            socket.send(message);

            assertThat(socket.next()).startsWith("{\"error\":{\"code\":3").contains(error);
            assertThat(socket.next()).isEqualTo(GatewaySocket.CLOSED);
          }
        });
  }

  @Test
  void aClientThatDisconnectsLeavesTheQueueOfItsLock() {

    long lease = client().grant(1_000);
    String key = "lock/" + Long.toHexString(lease);
    client().put("lock/holder", "");
    try (var socket = open("/v3/lock/lock")) {
      socket.send("{\"name\":\"%s\",\"lease\":\"%d\"}".formatted(base64("lock"), lease));
      await().atMost(TestCluster.PATIENCE).until(() -> !client().get(key).isEmpty());
    }

    await().atMost(TestCluster.PATIENCE).until(() -> client().get(key).isEmpty());
  }

  @Test
  void aBrowserSendsItsTokenAsAProtocol(@TempDir Path directory) throws Exception {
    try (TestCluster secured = TestCluster.withEtcd(directory, 1)) {
      String auth = "http://" + secured.leader().etcd() + "/v3/auth/";
      String root = "{\"name\":\"root\",\"password\":\"r\",\"user\":\"root\",\"role\":\"root\"}";
      for (String step : List.of("user/add", "user/grant", "enable")) {
        assertThat(Http.send(URI.create(auth + step), "POST", root).statusCode()).isEqualTo(200);
      }
      String token =
          Http.send(URI.create(auth + "authenticate"), "POST", root)
              .body()
              .replaceAll(".*\"token\":\"([^\"]+).*", "$1");
      String uri = "ws://" + secured.leader().etcd() + "/v3/watch";

      try (var user =
              GatewaySocket.open(TestNode.HTTP, uri, it -> it.subprotocols("Bearer", token));
          var stranger = GatewaySocket.open(secured.leader().etcd(), "/v3/watch")) {
        user.send(watch("k"));
        stranger.send(watch("k"));

        assertThat(user.next()).contains("created").doesNotContain("canceled");
        assertThat(stranger.next()).contains("user name is empty");
      }
    }
  }
}
