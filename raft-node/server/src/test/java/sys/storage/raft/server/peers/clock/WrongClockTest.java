package sys.storage.raft.server.peers.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;

/** Tokens work on all members, whatever one clock says and wherever they were used. */
@Tag("long")
class WrongClockTest {

  private final TestCluster cluster;

  WrongClockTest(@TempDir Path root) throws IOException {
    cluster = TestCluster.withEtcd(root, 3);
    var auth = auth(cluster.leader());
    var _ = auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("p").build());
    var _ = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
    var _ =
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
    for (TestNode node : cluster.nodes()) {
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> offsetsInMinutes(node).equals(List.of(0L, 0L)) && !accepts(node, "none"));
    }
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  private AuthGrpc.AuthBlockingStub auth(TestNode node) {
    return AuthGrpc.newBlockingStub(cluster.etcd(node).channel()).withWaitForReady();
  }

  private String logIn(TestNode node) {
    return auth(node)
        .authenticate(AuthenticateRequest.newBuilder().setName("root").setPassword("p").build())
        .getToken();
  }

  private static HttpResponse<String> get(URI uri, String token) throws Exception {
    return TestNode.HTTP.send(
        HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build(),
        BodyHandlers.ofString());
  }

  private static boolean accepts(TestNode node, String token) throws Exception {
    return get(node.api().resolve("/kv/k"), token).statusCode() != 401;
  }

  private static List<Long> offsetsInMinutes(TestNode node) throws Exception {
    return get(node.api().resolve("/metrics"), "none")
        .body()
        .lines()
        .filter(line -> line.startsWith("raft_peer_clock_offset_seconds"))
        .map(line -> Math.round(Double.parseDouble(line.substring(line.indexOf(' '))) / 60))
        .toList();
  }

  @Test
  void oneClockAheadOrBehindLocksNobodyOutAndShowsInTheMetrics() throws Exception {
    for (long minutes : new long[] {120, -120}) {
      cluster.addresses().moveClock("n1", Duration.ofMinutes(minutes));
      for (TestNode issuer : cluster.nodes()) {
        String token = logIn(issuer);
        for (TestNode checker : cluster.nodes()) {
          assertThat(accepts(checker, token)).isTrue();
        }
      }
      assertThat(offsetsInMinutes(cluster.node("n1"))).containsExactly(-minutes, -minutes);
      cluster.addresses().moveClock("n1", Duration.ofMinutes(-minutes));
    }
  }

  @Test
  void aTokenInUseOnOneMemberStaysValidOnTheOthers() throws Exception {
    String used = logIn(cluster.node("n0"));
    String idle = logIn(cluster.node("n1"));
    for (int i = 0; i < 2; i++) {
      cluster
          .nodes()
          .forEach(it -> cluster.addresses().moveClock(it.id().name(), Duration.ofMinutes(45)));
      for (TestNode node : cluster.nodes()) {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> offsetsInMinutes(node).equals(List.of(0L, 0L)));
      }
      assertThat(accepts(cluster.node("n0"), used)).isTrue();
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !accepts(cluster.node("n2"), idle) && accepts(cluster.node("n2"), used));
  }
}
