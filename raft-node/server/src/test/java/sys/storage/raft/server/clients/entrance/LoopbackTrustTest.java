package sys.storage.raft.server.clients.entrance;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;

/** A member as the operator starts it for a cluster whose login is only the default. */
class LoopbackTrustTest {

  private final TlsFixture tls;
  private final TestNode member;

  LoopbackTrustTest(@TempDir Path directory) throws IOException {
    tls = new TlsFixture(directory);
    tls.give("n0", "required");
    tls.cluster
        .addresses()
        .adjust(
            "n0",
            settings -> {
              settings.trustLoopback = true;
              settings.rootSecret = "demo-raft-root";
              settings.readRootPassword(Map.of(RootPassword.VARIABLE, "s3cret"));
            });
    tls.cluster.growWithEtcd(1);
    member = tls.cluster.node("n0");
    await().atMost(TestCluster.PATIENCE).until(() -> member.process().health().problem().isEmpty());
  }

  @AfterEach
  void close() throws IOException {
    tls.close();
  }

  private HttpResponse<String> send(
      String source, String scheme, int port, String call, String... headers)
      throws IOException, InterruptedException {
    String[] words = call.split(" ", 3);
    var request =
        HttpRequest.newBuilder(URI.create("%s://127.0.0.1:%d%s".formatted(scheme, port, words[1])))
            .header("Content-Type", "application/json")
            .method(words[0], BodyPublishers.ofString(words.length > 2 ? words[2] : ""));
    if (headers.length > 0) {
      request.headers(headers);
    }
    try (var http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(tls.trust)
            .localAddress(InetAddress.ofLiteral(source))
            .build()) {
      return http.send(request.build(), BodyHandlers.ofString());
    }
  }

  private int client() {
    return member.process().clientPort();
  }

  private int etcd() {
    return member.process().etcdPort().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void aForwardedPortIsRootsOnBothClientPorts(String scheme) throws Exception {
    assertThat(send("127.0.0.1", scheme, client(), "POST /kv/k {\"value\":\"v\"}").statusCode())
        .isEqualTo(200);
    assertThat(send("127.0.0.1", scheme, etcd(), "POST /v3/auth/user/list {}").body())
        .contains("root");
  }

  @Test
  void credentialsOverrideTheTrust() throws Exception {
    assertThat(
            send(
                    "127.0.0.1",
                    "http",
                    client(),
                    "GET /kv",
                    "Authorization",
                    new Login("root", "wrong").authorization())
                .statusCode())
        .isEqualTo(401);
    assertThat(
            send(
                    "127.0.0.1",
                    "http",
                    etcd(),
                    "POST /v3/auth/user/list {}",
                    "Authorization",
                    "wrong")
                .statusCode())
        .isEqualTo(401);
  }

  @Test
  void theAdminPortTrustsNoConnection() throws Exception {
    assertThat(
            send("127.0.0.1", "https", member.process().adminPort(), "GET /admin/status")
                .statusCode())
        .isEqualTo(401);
  }

  @Test
  void anotherLoopbackAddressIsToldWhereItsCredentialsAre() throws Exception {
    assertThat(send("127.0.0.6", "http", client(), "GET /kv").body())
        .contains("requires TLS", "demo-raft-root");
    assertThat(send("127.0.0.6", "https", client(), "GET /kv").body())
        .contains("requires a user name", "demo-raft-root");
    assertThat(send("127.0.0.6", "http", etcd(), "POST /v3/auth/user/list {}").body())
        .contains("requires TLS", "demo-raft-root");
    assertThat(send("127.0.0.6", "https", etcd(), "POST /v3/auth/user/list {}").body())
        .contains("user name is empty");
    assertThat(send("127.0.0.6", "http", client(), "GET /state").body()).contains("leader");
  }
}
