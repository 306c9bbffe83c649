package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.AdminResult;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply.Status;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.etcd.api.AuthDisableRequest;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthUserListRequest;
import sys.storage.raft.etcd.api.AuthUserListResponse;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.EventReader;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** A read replica requires authentication and its leader does not, as during a rolling update. */
class RequiredAuthTest {

  private static final String CLOSED = "serves no client until authentication is enabled";

  private TestCluster cluster;
  private TestNode strict;
  private AuthClient atLenient;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cluster = TestCluster.withEtcd(directory, 1);
    atLenient = new AuthClient(cluster.etcd(cluster.leader()).channel());
    cluster.addresses().requireAuth("strict");
    cluster.addresses().markReadReplica("strict");
    strict = cluster.start("strict");
    cluster.addLearner("strict");
    awaitClosed();
  }

  @AfterEach
  void stop() throws IOException {
    cluster.close();
  }

  private void awaitClosed() {
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> Http.get(strict.api().resolve("/health/ready")).body().contains(CLOSED));
  }

  private Answer<AdminResult.RootPasswordSet> set(String password, String version) {
    long epoch = cluster.status().operatorEpoch();
    return cluster
        .leader()
        .admin()
        .setRootPassword(new AdminRequest.SetRootPassword(cluster.id(), epoch, password, version));
  }

  private void open(String password) {
    assertThat(TestCluster.ok(set(password, "v1")).alreadyDone()).isFalse();
    await().atMost(TestCluster.PATIENCE).until(() -> write(password) == 200);
  }

  private int write(String password) throws IOException, InterruptedException {
    String login = new Login("root", password).authorization();
    return Http.put(strict.api().resolve("/kv/k"), "v", "Authorization", login).statusCode();
  }

  private Optional<String> version() {
    return cluster.status().auth().orElseThrow().rootPasswordVersion();
  }

  private static String refusal(Answer<?> answer) {
    return answer instanceof Answer.Refused<?>(Problem problem) ? problem.detail() : "";
  }

  @Test
  void noClientIsServedUntilRootHasAPassword() throws Exception {
    URI api = strict.api();
    for (String path : List.of("/kv/k?consistency=local", "/kv", "/get_all_data", "/standby/log")) {
      assertThat(Http.get(api.resolve(path)).body()).as(path).contains(CLOSED);
    }
    assertThat(Http.put(api.resolve("/kv/k"), "v").statusCode()).isEqualTo(503);
    EtcdClient etcd = cluster.etcd(strict);
    var user = AuthUserAddRequest.newBuilder().setName("root");
    assertThatThrownBy(() -> new AuthClient(etcd.channel()).send(user))
        .hasMessageContainingAll("UNAVAILABLE", CLOSED);
    assertThatThrownBy(() -> etcd.put("k", "v")).hasMessageContaining(CLOSED);
    assertThatThrownBy(() -> etcd.grant(5)).hasMessageContaining(CLOSED);
    URI gateway = URI.create("http://" + strict.etcd() + "/v3/kv/range");
    assertThat(Http.postJson(gateway, "{\"key\":\"aw==\"}").body()).contains(CLOSED);
    try (var page = new EventReader(api.resolve("/events?alone=true"))) {
      Http.put(cluster.leader().api().resolve("/kv/k"), "private");
      assertThat(page.await("a write", it -> it.toString().contains("\"put\"")).toString())
          .doesNotContain("private");
    }
    for (String path : List.of("/health/live", "/metrics", "/status")) {
      assertThat(Http.get(api.resolve(path)).statusCode()).as(path).isEqualTo(200);
    }

    open("secret");

    assertThat(Http.get(api.resolve("/kv/k")).statusCode()).isEqualTo(401);
    assertThat(Http.get(api.resolve("/health/ready")).statusCode()).isEqualTo(200);
  }

  @Test
  void aRepeatedCallKeepsTokensAndUndoesAChangedPassword() throws Exception {
    open("secret");
    AuthClient root = atLenient.logIn("root", "secret");
    assertThat(TestCluster.ok(set("secret", "v2")).alreadyDone()).isTrue();
    assertThat(version()).contains("v2");
    assertThat(((AuthUserListResponse) root.send(AuthUserListRequest.newBuilder())).getUsersList())
        .containsExactly("root");

    root.send(AuthUserChangePasswordRequest.newBuilder().setName("root").setPassword("other"));
    assertThat(version()).isEmpty();
    open("secret");
    assertThat(write("other")).isEqualTo(401);
  }

  @Test
  void disablingIsRefusedAndClosesTheMemberIfAnotherAllowsIt() throws Exception {
    open("secret");
    AuthClient root = new AuthClient(cluster.etcd(strict).channel()).logIn("root", "secret");
    assertThatThrownBy(() -> root.send(AuthDisableRequest.newBuilder()))
        .hasMessageContaining("first remove spec.auth");
    var login = Optional.of(new Login("root", "secret"));
    try (var stream =
        StreamClient.connectForwarding(TestNode.HTTP, strict.api(), login, TestCluster.PATIENCE)) {
      byte[] key = {'k'};
      List<LongFunction<StreamRequest>> requests =
          List.of(
              id -> new StreamRequest.Put(id, new UUID(0, 0), 0, key, key),
              id -> new StreamRequest.Get(id, Consistency.LOCAL, key));
      for (var request : requests) {
        assertThat(stream.ask(request, TestCluster.PATIENCE).status()).isEqualTo(Status.OK);
      }

      atLenient.logIn("root", "secret").send(AuthDisableRequest.newBuilder());
      awaitClosed();

      for (var request : requests) {
        assertThat(stream.ask(request, TestCluster.PATIENCE).status()).isEqualTo(Status.FORBIDDEN);
      }
    }
    assertThat(version()).isEmpty();
    open("secret");
  }

  @Test
  void aPasswordHasOneToSeventyTwoBytes() {
    assertThat(refusal(set("", "v1"))).contains("empty");
    assertThat(refusal(set("é".repeat(37), "v1"))).contains("too long");
    open("é".repeat(36));
  }

  private void addRootWithoutPassword() {
    var root = AuthUserAddRequest.newBuilder().setName("root");
    root.getOptionsBuilder().setNoPassword(true);
    atLenient.send(root);
  }

  @Test
  void aRootWithoutPasswordGetsOneWhileAuthenticationIsDisabled() {
    addRootWithoutPassword();
    open("secret");
    assertThat(version()).contains("v1");
  }

  @Test
  void authenticationIsNotDisabledToGiveRootAPassword() {
    addRootWithoutPassword();
    atLenient.send(AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root"));
    atLenient.send(AuthEnableRequest.newBuilder());
    assertThat(refusal(set("secret", "v1"))).contains("--no-password");
  }
}
