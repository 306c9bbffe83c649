package sys.storage.raft.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.UserAddOptions;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.GatewaySocket;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;

/** The common name of a client's certificate is its user; that of a member is none. */
@Tag("long")
class UserCertificateTest {

  /** The common name in all certificates of the test's authority, those of members included. */
  private static final String NAME = "a member";

  private static final ByteString KEY = ByteString.copyFromUtf8("a");

  private static void addUsers(EtcdClient etcd) {
    var auth = AuthGrpc.newBlockingStub(etcd.channel()).withWaitForReady();
    for (String name : List.of("root", NAME)) {
      var user =
          AuthUserAddRequest.newBuilder()
              .setName(name)
              .setOptions(UserAddOptions.newBuilder().setNoPassword(true));
      var _ = auth.userAdd(user.build());
      var unused2 = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
      var unused3 =
          auth.userGrantRole(
              AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
    }
    var permission = Permission.newBuilder().setPermType(Permission.Type.READWRITE).setKey(KEY);
    var _ =
        auth.roleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder().setName(NAME).setPerm(permission).build());
    var unused2 = auth.authEnable(AuthEnableRequest.getDefaultInstance());
  }

  /** What gRPC shows in place of the client of HTTP: a certificate of the same name. */
  private static SslContext showing(TlsFixture tls, Path root) throws IOException {
    TestAuthority.Issued shown = tls.authority.issue("a client");
    return GrpcSslContexts.forClient()
        .trustManager(tls.authority.file(root).toFile())
        .keyManager(shown.keys().getPrivate(), shown.certificate())
        .build();
  }

  private static void checkEtcdApi(TestNode node, HttpClient http, SslContext shown)
      throws IOException, InterruptedException {
    try (var etcd = new EtcdClient(node.etcd(), shown)) {
      assertThat(etcd.put("a", "by gRPC")).isPositive();
      assertThat(etcd.get("a")).hasSize(1);
      assertThatThrownBy(() -> etcd.put("b", "")).hasMessageContaining("permission denied");
    }
    assertThat(range(node, http, "YQ==")).contains("\"count\":\"1\"");
    assertThat(range(node, http, "Yg==")).contains("permission denied");
    String watches = "wss://" + node.etcd() + "/v3/watch";
    try (var socket =
        GatewaySocket.open(http, watches, it -> it.header("Origin", "https://" + node.etcd()))) {
      socket.send("{\"create_request\":{\"key\":\"YQ==\"}}");
      assertThat(socket.next()).contains("created").doesNotContain("canceled");
    }
    assertThatThrownBy(() ->
            GatewaySocket.open(http, watches, it -> it.header("Origin", "https://page.example")))
        .cause()
        .isInstanceOfSatisfying(
            WebSocketHandshakeException.class,
            refused -> assertThat(refused.getResponse().statusCode()).isEqualTo(403));
  }

  private static String range(TestNode node, HttpClient http, String key)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://" + node.etcd() + "/v3/kv/range"))
            .POST(BodyPublishers.ofString("{\"key\":\"%s\"}".formatted(key)))
            .timeout(Patience.stretched(TestCluster.PATIENCE))
            .build();
    return http.send(request, BodyHandlers.ofString()).body();
  }

  @Test
  void aCertificateNamesItsUser(@TempDir Path root) throws Exception {
    try (var tls = new TlsFixture(root)) {
      for (String name : List.of("n0", "n1", "n2")) {
        tls.give(name, "required");
      }
      tls.cluster.growWithEtcd(3);
      TestNode follower = tls.cluster.follower();
      try (var etcd = new EtcdClient(follower.etcd(), TlsClusterTest.trusting(tls))) {
        addUsers(etcd);
        assertThatThrownBy(() -> etcd.keys.put(PutRequest.newBuilder().setKey(KEY).build()))
            .as("passed on with the certificate of a member")
            .hasMessageContaining("user name is empty");
      }
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> tls.get(follower.api().resolve("/kv/a")).statusCode() == 401);
      var shown = tls.authority.showing(root, tls.authority.issue("a client"));
      HttpClient http = TlsFixture.http(shown);
      for (String name : List.of("n0", "n1", "n2")) {
        TestAuthority.replace(
            tls.directory(name).resolve(TlsFiles.CLIENT_CERTIFICATES), TlsFiles.REQUIRED);
        URI key = tls.cluster.node(name).api().resolve("/kv/a");
        await()
            .atMost(TestCluster.PATIENCE)
            .until(() -> TlsFixture.get(http, key).statusCode() == 404);
      }
      assertThat(TlsFixture.get(http, follower.api().resolve("/kv/b")).statusCode()).isEqualTo(403);
      try (var client = new KvClient(tls.cluster.clientOptions(), shown)) {
        assertThat(client.put("a", new byte[1])).isInstanceOf(Outcome.Done.class);
        assertThat(client.get("a", Consistency.LINEARIZABLE)).isInstanceOf(Outcome.Done.class);
        assertThat(client.put("b", new byte[1])).isInstanceOf(Outcome.Refused.class);
      }
      for (TestNode node : tls.cluster.nodes()) {
        checkEtcdApi(node, http, showing(tls, root));
      }
    }
  }
}
