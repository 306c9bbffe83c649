package sys.storage.raft.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.etcd.api.AlarmRequest;
import sys.storage.raft.etcd.api.AuthDisableRequest;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthGrpc;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleGrantPermissionRequest;
import sys.storage.raft.etcd.api.AuthUserAddRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserGrantRoleRequest;
import sys.storage.raft.etcd.api.AuthenticateRequest;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.Permission;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.EventReader;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** A cluster that asks for users does so on each way to its keys; alice may use those with a/. */
@Tag("long")
class UsersTest {

  private static final ByteString PREFIX = ByteString.copyFromUtf8("a/");
  private static final ByteString BEHIND = ByteString.copyFromUtf8("a0");
  private static final String ALICE = new Login("alice", "pass:word").authorization();
  private static final String ROOT = new Login("root", "secret").authorization();

  private TestCluster cluster;
  private EtcdClient etcd;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    cluster = TestCluster.withEtcd(directory, 3);
    etcd = new EtcdClient(cluster.follower().etcd());
    var auth = AuthGrpc.newBlockingStub(etcd.channel()).withWaitForReady();
    for (var user : List.of("root:secret", "alice:pass:word")) {
      String name = user.substring(0, user.indexOf(':'));
      var _ =
          auth.userAdd(
              AuthUserAddRequest.newBuilder()
                  .setName(name)
                  .setPassword(user.substring(name.length() + 1))
                  .build());
      var unused2 = auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
      var unused3 =
          auth.userGrantRole(
              AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
    }
    var permission =
        Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setKey(PREFIX)
            .setRangeEnd(BEHIND);
    var _ =
        auth.roleGrantPermission(
            AuthRoleGrantPermissionRequest.newBuilder()
                .setName("alice")
                .setPerm(permission)
                .build());
    var unused2 = auth.authEnable(AuthEnableRequest.getDefaultInstance());
    // Members that follow may hear of it a moment later.
    for (TestNode node : cluster.nodes()) {
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() -> Http.get(node.api().resolve("/kv/a/1")).statusCode() == 401);
    }
  }

  @AfterEach
  void stop() throws IOException {
    etcd.close();
    cluster.close();
  }

  private static void expect(int status, HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.request() + " " + answer.body()).isEqualTo(status);
  }

  @Test
  void everyRequestIsCheckedAtEachMember() throws Exception {
    for (TestNode node : cluster.nodes()) {
      URI api = node.api();
      expect(401, Http.put(api.resolve("/kv/a/1"), "v"));
      expect(401, Http.put(api.resolve("/kv/a/1"), "v", "Authorization", "Basic nonsense"));
      expect(401, Http.put(api.resolve("/kv/a/1"), "v", "Authorization", "Bearer nonsense"));
      String otherScheme = ALICE.replace("Basic ", "Token ");
      expect(401, Http.put(api.resolve("/kv/a/1"), "v", "Authorization", otherScheme));
      expect(
          401,
          Http.put(
              api.resolve("/kv/a/1"),
              "v",
              "Authorization",
              new Login("alice", "wrong").authorization()));
      expect(200, Http.put(api.resolve("/kv/a/1"), "v", "Authorization", ALICE));
      expect(403, Http.put(api.resolve("/kv/b"), "v", "Authorization", ALICE));
      expect(200, Http.put(api.resolve("/kv/b"), "v", "Authorization", ROOT));
      for (String consistency : List.of("linearizable", "lease", "local")) {
        String query = "?consistency=" + consistency;
        expect(200, Http.get(api.resolve("/kv/a/1" + query), "Authorization", ALICE));
        expect(403, Http.get(api.resolve("/kv/b" + query), "Authorization", ALICE));
        expect(401, Http.get(api.resolve("/kv/b" + query)));
        expect(403, Http.get(api.resolve("/kv" + query), "Authorization", ALICE));
        expect(200, Http.get(api.resolve("/kv" + query), "Authorization", ROOT));
        expect(200, Http.get(api.resolve("/kv" + query + "&prefix=a/"), "Authorization", ALICE));
      }
      expect(403, Http.get(api.resolve("/watch?prefix=b"), "Authorization", ALICE));
      expect(401, Http.get(api.resolve("/watch")));
      expect(403, Http.get(api.resolve("/get_all_data"), "Authorization", ALICE));
      expect(401, Http.get(api.resolve("/get_all_data")));
      String change = "{\"key\":\"b\",\"action\":\"del\"}";
      expect(401, Http.postJson(api.resolve("/operate_data"), change));
      String batch = "{\"operations\":[{\"action\":\"delete\",\"key\":\"b\"}]}";
      expect(403, Http.postJson(api.resolve("/kv"), batch, "Authorization", ALICE));
      expect(200, Http.get(api.resolve("/health/ready")));
      expect(200, Http.get(api.resolve("/metrics")));
    }
    String change = "{\"key\":\"b\",\"action\":\"del\"}";
    expect(
        403,
        Http.postJson(
            cluster.leader().api().resolve("/operate_data"), change, "Authorization", ALICE));
  }

  /** The page is there for everybody, and each sees the keys that he may read. */
  @Test
  void thePageOfTheClusterHidesKeys() throws Exception {
    URI api = cluster.follower().api();
    String html = "text/html";
    expect(200, Http.get(api.resolve("/"), "Accept", html));
    try (var nobody = new EventReader(api.resolve("/events"));
        var alice = new EventReader(api.resolve("/events"), "Authorization", ALICE)) {
      expect(200, Http.put(api.resolve("/kv/b"), "hidden", "Authorization", ROOT));
      expect(200, Http.put(api.resolve("/kv/a/1"), "shown", "Authorization", ROOT));
      String seen =
          alice.await("the write that alice may read", it -> ofAll(it, "\"shown\"")).toString();
      assertThat(seen).doesNotContain("\"hidden\"").contains("\"keysHidden\":true");
      String hidden =
          nobody.await("writes in all logs", it -> ofAll(it, "\"kind\":\"put\"")).toString();
      assertThat(hidden).doesNotContain("\"hidden\"", "\"shown\"", "\"a/1\"");
    }
    try (var alone = new EventReader(api.resolve("/events?alone=true"))) {
      assertThat(alone.await("a write", it -> it.toString().contains("\"put\"")).toString())
          .doesNotContain("\"hidden\"", "\"shown\"", "\"a/1\"");
    }
  }

  private static boolean ofAll(JsonNode event, String text) {
    List<JsonNode> members = event.at("/frame/members").valueStream().toList();
    return members.size() == 3
        && members.stream().allMatch(member -> member.toString().contains(text));
  }

  @Test
  void theClientShowsItsUserOnItsStream() {
    try (var alice = new KvClient(cluster.clientOptions().withLogin("alice", "pass:word"));
        var unknown = cluster.client()) {
      assertThat(alice.put("a/1", new byte[1])).isInstanceOf(Outcome.Done.class);
      assertThat(alice.get("a/1", Consistency.LINEARIZABLE)).isInstanceOf(Outcome.Done.class);
      assertThat(refusal(alice.put("b", new byte[1]))).isEqualTo(Problem.FORBIDDEN);
      assertThat(refusal(alice.get("b", Consistency.LOCAL))).isEqualTo(Problem.FORBIDDEN);
      assertThat(refusal(unknown.put("a/1", new byte[1]))).isEqualTo(Problem.UNAUTHORIZED);
    }
  }

  private static String refusal(Outcome<?> outcome) {
    return outcome instanceof Outcome.Refused<?>(Problem problem) ? problem.type() : "" + outcome;
  }

  private String token(String password) {
    return token("alice", password);
  }

  private String token(String user, String password) {
    return AuthGrpc.newBlockingStub(etcd.channel())
        .authenticate(AuthenticateRequest.newBuilder().setName(user).setPassword(password).build())
        .getToken();
  }

  private static <S extends AbstractStub<S>> S with(String token, S stub) {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static Status.Code code(Runnable call) {
    try {
      call.run();
      return Status.Code.OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode();
    }
  }

  @Test
  void aTokenIsGoodAtEachMemberUntilThePasswordChanges() throws Exception {
    String token = token("pass:word");
    ByteString key = PREFIX.concat(PREFIX);
    PutRequest put = PutRequest.newBuilder().setKey(key).build();
    RangeRequest all = RangeRequest.newBuilder().setKey(PREFIX).setRangeEnd(BEHIND).build();
    for (TestNode node : cluster.nodes()) {
      try (var client = new EtcdClient(node.etcd())) {
        var keys = with(token, client.keys);
        assertThat(code(() -> keys.put(put))).isEqualTo(Status.Code.OK);
        assertThat(code(() -> keys.range(all))).isEqualTo(Status.Code.OK);
        assertThat(code(() -> client.keys.range(all))).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(code(() -> keys.rangeStream(all).next())).isEqualTo(Status.Code.OK);
        assertThat(code(() -> client.keys.rangeStream(all).next()))
            .isEqualTo(Status.Code.INVALID_ARGUMENT);
        RangeRequest more = all.toBuilder().setRangeEnd(BEHIND.concat(BEHIND)).build();
        assertThat(code(() -> keys.rangeStream(more).next()))
            .isEqualTo(Status.Code.PERMISSION_DENIED);
        DeleteRangeRequest beyond =
            DeleteRangeRequest.newBuilder()
                .setKey(PREFIX)
                .setRangeEnd(BEHIND.concat(BEHIND))
                .build();
        assertThat(code(() -> keys.deleteRange(beyond))).isEqualTo(Status.Code.PERMISSION_DENIED);
      }
    }
    var _ =
        with(token("root", "secret"), AuthGrpc.newBlockingStub(etcd.channel()))
            .userChangePassword(
                AuthUserChangePasswordRequest.newBuilder()
                    .setName("alice")
                    .setPassword("other")
                    .build());
    assertThat(code(() -> with(token, etcd.keys).put(put))).isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(code(() -> token("pass:word"))).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(code(() -> with(token("other"), etcd.keys).put(put))).isEqualTo(Status.Code.OK);
  }

  private AuthGrpc.AuthBlockingStub root() {
    return with(token("root", "secret"), AuthGrpc.newBlockingStub(etcd.channel()));
  }

  private void setPassword(String password) {
    var _ =
        root()
            .userChangePassword(
                AuthUserChangePasswordRequest.newBuilder()
                    .setName("alice")
                    .setPassword(password)
                    .build());
  }

  /** Its stream was opened when no user was asked for. */
  @Test
  void aRunningClientIsNotLockedOutByAChangeOfUsers() {
    var _ = root().authDisable(AuthDisableRequest.getDefaultInstance());
    try (var alice = new KvClient(cluster.clientOptions().withLogin("alice", "pass:word"));
        var unknown = cluster.client()) {
      assertThat(alice.put("a/1", new byte[1])).isInstanceOf(Outcome.Done.class);
      assertThat(unknown.put("b", new byte[1])).isInstanceOf(Outcome.Done.class);

      var unused2 =
          AuthGrpc.newBlockingStub(etcd.channel())
              .authEnable(AuthEnableRequest.getDefaultInstance());
      assertThat(alice.put("a/1", new byte[1])).isInstanceOf(Outcome.Done.class);
      assertThat(alice.get("a/1", Consistency.LINEARIZABLE)).isInstanceOf(Outcome.Done.class);
      assertThat(refusal(alice.put("b", new byte[1]))).isEqualTo(Problem.FORBIDDEN);
      assertThat(refusal(unknown.put("b", new byte[1]))).isEqualTo(Problem.FORBIDDEN);

      setPassword("other");
      assertThat(refusal(alice.put("a/1", new byte[1]))).isEqualTo(Problem.FORBIDDEN);
      setPassword("pass:word");
      assertThat(alice.put("a/1", new byte[1])).isInstanceOf(Outcome.Done.class);
    }
  }

  /** Clients log in anew when a token is called invalid, and at no other refusal. */
  @Test
  void aTokenThatIsNoGoodAnyMoreIsCalledInvalidAndDoesNotKeepFromLoggingIn() {
    String token = token("pass:word");
    PutRequest put = PutRequest.newBuilder().setKey(PREFIX).build();
    var maintenance = with(token, MaintenanceGrpc.newBlockingStub(etcd.channel()));
    AlarmRequest.Builder alarm = AlarmRequest.newBuilder();
    assertThat(code(() -> maintenance.alarm(alarm.build()))).isEqualTo(Status.Code.OK);
    alarm.setAction(AlarmRequest.AlarmAction.DEACTIVATE);
    assertThat(code(() -> maintenance.alarm(alarm.build())))
        .isEqualTo(Status.Code.PERMISSION_DENIED);

    var _ = root().userDelete(AuthUserDeleteRequest.newBuilder().setName("alice").build());
    assertThat(code(() -> with(token, etcd.keys).put(put))).isEqualTo(Status.Code.UNAUTHENTICATED);
    var login = AuthenticateRequest.newBuilder().setName("root").setPassword("secret").build();
    var auth = with(token, AuthGrpc.newBlockingStub(etcd.channel()));
    assertThat(code(() -> auth.authenticate(login))).isEqualTo(Status.Code.OK);
  }

  @Test
  void theUsersAreThereAfterARestart() throws Exception {
    for (String name : List.of("n0", "n1", "n2")) {
      cluster.stop(name);
      TestNode node = cluster.start(name);
      var _ = cluster.leader();
      await()
          .atMost(TestCluster.PATIENCE)
          .until(() ->
              Http.put(node.api().resolve("/kv/a/1"), "v", "Authorization", ALICE).statusCode()
                  == 200);
      expect(401, Http.put(node.api().resolve("/kv/a/1"), "v"));
    }
  }
}
