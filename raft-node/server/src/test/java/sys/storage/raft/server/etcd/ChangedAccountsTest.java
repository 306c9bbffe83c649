package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.fasterxml.jackson.databind.JsonNode;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.etcd.api.AuthDisableRequest;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthRoleAddRequest;
import sys.storage.raft.etcd.api.AuthRoleRevokePermissionRequest;
import sys.storage.raft.etcd.api.AuthUserChangePasswordRequest;
import sys.storage.raft.etcd.api.AuthUserDeleteRequest;
import sys.storage.raft.etcd.api.AuthUserRevokeRoleRequest;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaderRequest;
import sys.storage.raft.etcd.api.LeaderResponse;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.testing.EventReader;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.TestCluster;

/** What a change of an account means for logins and for open watches, on both ports. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChangedAccountsTest {

  private TestCluster cluster;
  private AuthClient anonymous;
  private AuthClient root;
  private int users;
  private String user;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    cluster = TestCluster.withEtcd(directory, 1);
    anonymous = new AuthClient(cluster.etcd(cluster.leader()).channel());
    anonymous.addUser("root", "secret");
    root = enable();
  }

  private AuthClient enable() {
    anonymous.send(AuthEnableRequest.newBuilder());
    return anonymous.logIn("root", "secret");
  }

  @BeforeEach
  void addUser() {
    user = "user-" + users++;
    root.addUser(user, "first", "a", "b");
  }

  @AfterAll
  void stop() throws IOException {
    cluster.close();
  }

  private AuthUserChangePasswordRequest.Builder change() {
    return AuthUserChangePasswordRequest.newBuilder().setName(user);
  }

  private String basic(String password) {
    return "Basic " + AuthClient.base64(user + ":" + password);
  }

  private boolean logsIn(String password) throws Exception {
    int status =
        Http.get(cluster.leader().api().resolve("/kv?prefix=a/"), "Authorization", basic(password))
            .statusCode();
    try {
      var _ = anonymous.logIn(user, password);
      assertThat(status).isEqualTo(200);
      return true;
    } catch (StatusRuntimeException refused) {
      assertThat(refused).hasMessageContaining("authentication failed");
      assertThat(status).isEqualTo(401);
      return false;
    }
  }

  @Test
  void aChangeWithOnlyAHashSetsThatPassword() throws Exception {
    root.send(change().setHashedPassword(AuthClient.base64(AuthClient.hash("hashed"))));

    assertThat(logsIn("")).isFalse();
    assertThat(logsIn("hashed")).isTrue();
  }

  @Test
  void aChangeToTheEmptyPasswordLocksTheAccount() throws Exception {
    root.send(change());

    assertThat(logsIn("")).isFalse();
    assertThat(logsIn("first")).isFalse();
  }

  @Test
  void anUnusableHashChangesNothing() throws Exception {
    String costly = AuthClient.hash("hashed").replace("$04$", "$15$");
    for (String hash : List.of(AuthClient.hash("hashed"), AuthClient.base64(costly), "abc")) {
      assertThatThrownBy(() -> root.send(change().setHashedPassword(hash)))
          .hasMessageContaining("hashedPassword must be");
    }
    assertThat(logsIn("first")).isTrue();
  }

  @Test
  @Order(1) // The other tests use up the log's rate limit.
  void aFailedLoginIsLoggedWithoutItsPassword() throws Exception {
    try (var log = new LogWatch()) {
      assertThat(logsIn("mistyped")).isFalse();

      assertThat(log.messages().toString())
          .contains("127.0.0.1", user, "wrong password")
          .doesNotContain("mistyped");
    }
  }

  enum Loss {
    USER,
    PASSWORD,
    ROLE,
    PERMISSION,
    ANONYMITY
  }

  private void cause(Loss loss) {
    switch (loss) {
      case USER -> root.send(AuthUserDeleteRequest.newBuilder().setName(user));
      case PASSWORD -> root.send(change().setPassword("second"));
      case ROLE -> root.send(AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(user));
      case PERMISSION ->
          root.send(
              AuthRoleRevokePermissionRequest.newBuilder()
                  .setRole(user)
                  .setKey(bytes("a"))
                  .setRangeEnd(bytes("a~")));
      case ANONYMITY -> root = enable();
    }
  }

  private void put(String key, String value) {
    var _ =
        KVGrpc.newBlockingStub(root.channel())
            .put(PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build());
  }

  /** Returns the responses that follow the creation of the watches, and the stream's end. */
  private static BlockingQueue<String> watch(AuthClient client, String... keys)
      throws InterruptedException {
    var seen = new LinkedBlockingQueue<String>();
    StreamObserver<WatchRequest> requests =
        WatchGrpc.newStub(client.channel())
            .watch(
                new StreamObserver<>() {
                  @Override
                  public void onNext(WatchResponse response) {
                    seen.add(response.toString());
                  }

                  @Override
                  public void onError(Throwable end) {
                    seen.add(end.toString());
                  }

                  @Override
                  public void onCompleted() {
                    seen.add("completed");
                  }
                });
    for (String key : keys) {
      requests.onNext(
          WatchRequest.newBuilder()
              .setCreateRequest(WatchCreateRequest.newBuilder().setKey(bytes(key)))
              .build());
      assertThat(seen.take()).contains("created: true").doesNotContain("canceled");
    }
    return seen;
  }

  private EventReader httpWatch(String... headers) throws Exception {
    return new EventReader(cluster.leader().api().resolve("/watch?prefix=a/"), headers);
  }

  private static JsonNode next(EventReader watch) throws IOException {
    return watch.await("a change or a refusal", it -> it.has("key") || it.has("status"));
  }

  @ParameterizedTest
  @CsvSource({
    "USER, 1, 401, UNAVAILABLE: etcdserver: invalid auth token",
    "PASSWORD, 1, 401, UNAVAILABLE: etcdserver: invalid auth token",
    "ANONYMITY, 1, 401, UNAVAILABLE: etcdserver: user name is empty",
    "ROLE, 1, 403, permission denied",
    "PERMISSION, 100000, 403, permission denied"
  })
  void noStreamGetsAValueAfterItsUserHasLostAccess(
      Loss loss, int valueBytes, int status, String reason) throws Exception {
    put("a/1", "before");
    boolean withUser = loss != Loss.ANONYMITY;
    if (!withUser) {
      root.send(AuthDisableRequest.newBuilder());
    }
    AuthClient client = withUser ? anonymous.logIn(user, "first") : anonymous;
    BlockingQueue<String> grpc = watch(client, "a/1");
    Iterator<LeaderResponse> election =
        ElectionGrpc.newBlockingStub(client.channel())
            .observe(LeaderRequest.newBuilder().setName(bytes("a")).build());
    assertThat(election.next().getKv().getValue()).isEqualTo(bytes("before"));
    try (EventReader http = withUser ? httpWatch("Authorization", basic("first")) : httpWatch()) {
      cause(loss);
      put("a/1", "v".repeat(valueBytes));

      assertThat(grpc.take()).contains(reason);
      assertThat(next(http).path("status").asInt()).isEqualTo(status);
      assertThatThrownBy(election::next).isInstanceOf(StatusRuntimeException.class);
    }
  }

  @Test
  void anIdleWatchEndsAndAPermittedWatchOfItsStreamContinues() throws Exception {
    BlockingQueue<String> grpc = watch(anonymous.logIn(user, "first"), "a/1", "b/1");
    try (EventReader http = httpWatch("Authorization", basic("first"))) {
      cause(Loss.PERMISSION);

      assertThat(next(http).path("status").asInt()).isEqualTo(403);
      assertThat(grpc.take()).contains("canceled: true", "permission denied");
      put("a/1", "hidden");
      put("b/1", "shown");
      assertThat(grpc.take()).contains("shown");
    }
  }

  @Test
  void aWatchOutlivesAChangeOfOtherAccounts() throws Exception {
    BlockingQueue<String> grpc = watch(anonymous.logIn(user, "first"), "a/1");
    try (EventReader http = httpWatch("Authorization", basic("first"))) {
      root.send(AuthRoleAddRequest.newBuilder().setName("other"));
      put("a/1", "shown");

      assertThat(grpc.take()).contains("shown");
      assertThat(next(http).toString()).contains("shown");
    }
  }
}
