package sys.storage.raft.server.admin.adminapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.RootPassword;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** Members that are given root's password, and no admin secret. */
@Tag("long")
class RootPasswordSettingTest {

  private static final RootPassword PASSWORD = new RootPassword("s3cret");

  private final TestCluster cluster;

  RootPasswordSettingTest(@TempDir Path directory) {
    cluster = new TestCluster(directory);
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  private void give(String member, RootPassword password) {
    cluster
        .addresses()
        .adjust(member, it -> it.readRootPassword(Map.of(RootPassword.VARIABLE, password.text())));
  }

  private static int status(URI port, String path, String password) throws Exception {
    return Http.get(
            port.resolve(path), "Authorization", new Login("root", password).authorization())
        .statusCode();
  }

  private void awaitLogin(String member, String password) {
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> status(cluster.node(member).api(), "/kv", password) == 200);
  }

  @Test
  void thePasswordOpensTheClientAndAdminPortsOfEveryMember() throws Exception {
    give("n0", PASSWORD);
    give("n1", PASSWORD);
    cluster.grow(2);
    awaitLogin("n1", PASSWORD.text());
    TestNode follower = cluster.node("n1");

    assertThat(status(follower.adminUri(), "/admin/status", PASSWORD.text())).isEqualTo(200);
    assertThat(status(follower.adminUri(), "/admin/status", "wrong")).isEqualTo(401);
    assertThat(Http.get(follower.api().resolve("/kv")).body()).contains("RAFT_ROOT_PASSWORD");
  }

  @Test
  void aRestartWithAnotherPasswordEndsTheFirst() throws Exception {
    give("n0", PASSWORD);
    cluster.grow(1);
    awaitLogin("n0", PASSWORD.text());

    cluster.stop("n0");
    give("n0", new RootPassword("second"));
    TestNode restarted = cluster.start("n0");
    awaitLogin("n0", "second");

    assertThat(status(restarted.api(), "/kv", PASSWORD.text())).isEqualTo(401);
    assertThat(status(restarted.adminUri(), "/admin/status", PASSWORD.text())).isEqualTo(401);
  }

  @Test
  void theFirstFollowerThatRestartsWithAPasswordClosesAnOpenCluster() throws Exception {
    cluster.grow(3);
    cluster.awaitHighestFeatureLevel();
    TestNode leader = cluster.leader();
    String follower = cluster.follower().id().name();

    cluster.stop(follower);
    give(follower, PASSWORD);
    cluster.start(follower);
    awaitLogin(follower, PASSWORD.text());

    assertThat(Http.get(leader.api().resolve("/kv")).statusCode()).isEqualTo(401);
    assertThat(Http.get(leader.adminUri().resolve("/admin/status")).statusCode()).isEqualTo(401);
    var command =
        new AdminClient(
            TestNode.HTTP, leader.adminUri(), TestCluster.PATIENCE, PASSWORD.asSecret());
    assertThat(command.status(false)).isInstanceOf(Answer.Ok.class);
  }

  @Test
  void loginsAreRefusedWhereStrangersCouldBypassThemAsPeers() throws IOException {
    cluster.addresses().adjust("n0", it -> it.bindAddress = "0.0.0.0");
    cluster.growWithEtcd(2);
    var auth = AuthGrpc.newBlockingStub(cluster.etcd(cluster.node("n0")).channel());

    assertThatThrownBy(() -> auth.authEnable(AuthEnableRequest.getDefaultInstance()))
        .hasMessageContaining("bypass logins through the peer port");
  }
}
