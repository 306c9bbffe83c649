package sys.storage.raft.tools.past;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import io.grpc.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.QuotaStatus;
import sys.storage.raft.client.admin.UsersApi;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamReply;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.etcd.api.AlarmRequest;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** Quotas and declared users, through the ports of real members. */
@Tag("long")
class TenantsTest {
  private static final String ROOT = new Login("root", "secret").authorization();

  @Test
  void aQuotaHoldsForEveryApiAndAfterAFailover(@TempDir Path directory) throws Exception {
    try (var store = new InspectedStore(directory, 3)) {
      store.fill("é/", 1);
      assertThat(store.run("quota é/ --keys 100 --bytes 1.5Ki").out())
          .containsPattern("100% +100 +100 +780 B +1.5 kB +é/");
      store.failOver();
      for (TestNode member : store.cluster.nodes()) {
        var keys = KVGrpc.newBlockingStub(store.as("orders", store.cluster.etcd(member).channel()));
        assertThatThrownBy(() -> keys.put(PutRequest.newBuilder().setKey(bytes("é/new")).build()))
            .hasMessage("RESOURCE_EXHAUSTED: etcdserver: mvcc: database space exceeded")
            .satisfies(it ->
                assertThat(String.valueOf(Status.trailersFromThrowable(it)))
                    .contains("/' would exceed its quota, with 101 of 100 keys"));
        var response = Http.put(member.api().resolve("/kv/%C3%A9/new"), "v", "Authorization", ROOT);
        assertThat(response.statusCode()).isEqualTo(507);
        assertThat(response.body()).contains("database space exceeded", "'é/'");
        try (var stream =
            StreamClient.connectForwarding(
                TestNode.HTTP,
                member.api(),
                Optional.of(new Login("root", "secret")),
                TestCluster.PATIENCE)) {
          assertThat(
                  stream
                      .ask(
                          id ->
                              new StreamRequest.Put(
                                  id, new UUID(0, 0), 0, bytes("é/new").toByteArray(), new byte[0]),
                          TestCluster.PATIENCE)
                      .status())
              .isEqualTo(StreamReply.Status.DISK_FULL);
        }
      }
      assertThat(
              MaintenanceGrpc.newBlockingStub(store.as("root"))
                  .alarm(AlarmRequest.getDefaultInstance())
                  .getAlarmsList())
          .isEmpty();
      assertThat(Http.get(store.cluster.leader().api().resolve("/metrics")).body())
          .contains("raft_quota_used_ratio 1.0");
      store.put("other", "v");
      store.put("é/0", "x".repeat(4_000));
      assertThatThrownBy(() -> store.put("é/1", "x".repeat(1_000)))
          .hasMessageContaining("space exceeded");
      store.delete("orders", "é/0");
      store.put("é/new", "");
      assertThat(store.usage("é/n --sample 0").quotas())
          .containsExactly(new QuotaStatus("é/", 100, 100, 780, 1536, ""));
      assertThat(store.run("quota é/ --remove --user=orders:secret").err())
          .contains("permission denied");
      assertThat(
              List.of(
                  "quota --keys 1",
                  "quota a --keys 0",
                  "quota a --bytes much",
                  "quota a --keys 1 --remove"))
          .allMatch(it -> store.run(it).exitCode() == 2);
      assertThat(store.run("quota é/ --keys 100").err())
          .contains("The limit on bytes is removed", "--bytes 1536");
      assertThat(store.run("quota é/ --remove").exitCode()).isZero();
      assertThat(store.run("quota é/ --remove").err()).contains("has no quota");
      store.put("é/another", "v");
    }
  }

  @Test
  void aChangeKeepsTheTokensAndWatchesOfADeclaredUser(@TempDir Path directory) throws Exception {
    try (var store = new InspectedStore(directory, 1)) {
      assertThat(TestCluster.ok(declare(store, "app", "app/a/")).alreadyDone()).isFalse();
      assertThat(TestCluster.ok(declare(store, "app", "app/a/")).alreadyDone()).isTrue();
      store.logIn("app");
      Queue<Event> events = InspectedStore.watch(store.as("app"), "app/a/", 0);

      TestCluster.ok(declare(store, "app", "app/"));
      TestCluster.ok(declare(store, "second", "second/"));
      store.put("app/a/1", "v");
      await("the event").until(() -> events.size() == 1);
      assertThat(store.delete("app", "app/b")).isPositive();
      assertThatThrownBy(() -> store.delete("app", "second/"))
          .hasMessageContaining("permission denied");

      assertThat(declare(store, "second", "app/"))
          .asString()
          .contains("already has a quota from the user app");
      assertThat(declare(store, "orders", "o/")).asString().contains("no RaftUser has created it");
      assertThat(declare(store, "root", "r/")).asString().contains("root cannot be declared");
      assertThat(remove(store, "another owner")).containsOnlyKeys("app", "second");
      assertThat(remove(store, "owner")).containsOnlyKeys("second");
      assertThatThrownBy(() -> store.logIn("app")).hasMessageContaining("authentication failed");
      assertThat(store.get(bytes("app/")).getCount()).isOne();
    }
  }

  private static Answer<UsersApi.Declared> declare(
      InspectedStore store, String name, String prefix) {
    return store
        .cluster
        .leader()
        .admin()
        .declareUser(
            new AdminRequest.DeclareUser(
                store.cluster.id(),
                store.cluster.status().operatorEpoch(),
                name,
                "owner",
                Optional.of("secret"),
                List.of(new UsersApi.Prefix(prefix, true, true, 10, 0)),
                Optional.empty()));
  }

  private static Map<String, String> remove(InspectedStore store, String owner) {
    return TestCluster.ok(
            store
                .cluster
                .leader()
                .admin()
                .removeUser(
                    new AdminRequest.RemoveUser(
                        store.cluster.id(), store.cluster.status().operatorEpoch(), "app", owner)))
        .owners();
  }
}
