package sys.storage.raft.server.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.ProxiedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** What a follower's clients see while the leader changes, is frozen or is partly unreachable. */
@Tag("long")
class LeaderFaultsTest {

  enum ClientPorts {
    CLOSED,
    BLOCKED,
    SERVED_BY_ANOTHER_CLUSTER
  }

  @Test
  void aPutWithoutContentTypeStoresItsValueAcrossLeaderChanges(@TempDir Path directory)
      throws Exception {
    try (var cluster = new ProxiedCluster(directory, 3, TestNode.patientOptions())) {
      List<TestNode> voters = cluster.members.nodes();
      cluster.addRemovedMember();
      for (TestNode next : voters) {
        ok(
            cluster
                .members
                .leader()
                .admin()
                .transferLeader(
                    new AdminRequest.TransferLeader(
                        TestCluster.ID, 1, Optional.of(Member.of(next.id())))));
        for (TestNode member : cluster.members.nodes()) {
          String key = member.id().name() + "-under-" + next.id().name();
          await(key).atMost(PATIENCE).until(() -> put(member, key), it -> it.startsWith("200"));
          assertThat(cluster.members.etcd(next).get(key))
              .as(key)
              .extracting(it -> it.getValue().toStringUtf8())
              .containsExactly("x");
        }
      }
    }
  }

  @Test
  void aRemovedMemberDoesNotBypassUsersThatWereEnabledLater(@TempDir Path directory)
      throws Exception {
    try (var cluster = new ProxiedCluster(directory)) {
      TestNode removed = cluster.addRemovedMember();
      EtcdClient leader = cluster.members.etcd(cluster.leader);
      succeed(
          leader,
          "Put key: 'k' value: 'private'",
          "UserAdd name: 'root' password: 'secret'",
          "UserGrantRole user: 'root' role: 'root'",
          "AuthEnable");

      for (String path : List.of("/kv/k", "/kv/k?consistency=local", "/kv", "/get_all_data")) {
        assertThat(get(removed, path)).as(path).matches("(401|403|503) .*");
      }
      assertThat(put(removed, "k")).matches("(401|403|503) .*");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFollowerNeedsOnlyTheLeadersPeerPort(ClientPorts ports, @TempDir Path directory)
      throws Exception {
    try (var cluster = new ProxiedCluster(directory.resolve("own"), 3, TestNode.patientOptions());
        var other = new TestCluster(directory.resolve("other")).distinct();
        var silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      switch (ports) {
        case CLOSED -> moveClientPorts(cluster, FreePorts.next(), FreePorts.next());
        case BLOCKED -> moveClientPorts(cluster, silent.getLocalPort(), silent.getLocalPort());
        case SERVED_BY_ANOTHER_CLUSTER -> {
          other.growWithEtcd(1);
          TestNode stranger = other.leader();
          moveClientPorts(
              cluster, stranger.api().getPort(), stranger.process().etcdPort().orElseThrow());
        }
      }
      EtcdClient follower = cluster.members.etcd(cluster.follower);
      EtcdClient leader = cluster.members.etcd(cluster.leader);

      succeed(
          follower,
          "LeaseGrant ID: 7 TTL: 600",
          "RoleAdd name: 'reader'",
          "UserAdd name: 'u' password: 'p'",
          "UserGrantRole user: 'u' role: 'reader'");
      assertThat(call(leader, "UserGet name: 'u'")).contains("reader");
      leader.put("leased", "v", 7);
      assertThat(call(follower, "LeaseKeepAlive ID: 7")).contains("\"TTL\":\"600\"");
      assertThat(call(follower, "LeaseTimeToLive ID: 7")).contains("\"grantedTTL\":\"600\"");
      assertThat(call(follower, "LeaseLeases")).contains("[{\"ID\":\"7\"}]");
      succeed(follower, "LeaseRevoke ID: 7");
      assertThat(leader.get("leased")).isEmpty();

      var noEntries =
          new FaultRule(
              FaultRule.Kind.DROP,
              Optional.of(FaultRule.Direction.RECEIVE),
              Optional.empty(),
              Optional.of(List.of(FaultRule.MessageKind.APPEND_REQUEST)),
              OptionalInt.empty(),
              OptionalInt.empty());
      ok(
          cluster
              .follower
              .admin()
              .inject(new FaultRequest.Inject("lag", 600_000, List.of(noEntries))));
      leader.put("k", "fresh");
      assertThat(follower.get("k")).isEqualTo(leader.get("k"));
      assertThat(get(cluster.follower, "/kv/k")).contains("fresh");
      assertThat(get(cluster.follower, "/kv?prefix=k")).contains("fresh");
      assertThat(get(cluster.follower, "/kv/k?consistency=local")).as("the lag").startsWith("404");
    }
  }

  @Test
  void aLeaseExpiresAtALeaderWithoutClientPorts(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory, 2, TestNode.options())) {
      moveClientPorts(cluster, FreePorts.next(), FreePorts.next());
      EtcdClient follower = cluster.members.etcd(cluster.follower);
      succeed(follower, "LeaseGrant ID: 7 TTL: 1");
      await("the expiry")
          .atMost(PATIENCE)
          .untilAsserted(() ->
              assertThat(call(follower, "LeaseLeases")).startsWith("OK").doesNotContain("leases"));
    }
  }

  @Test
  void aFollowerThatGetsNoLinkRefusesWithoutEffect(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory)) {
      EtcdClient follower = cluster.members.etcd(cluster.follower);
      cluster.cutLink(RequestScript.ROOT.authorization());
      var refusals =
          Stream.of("Put key: 'k'", "LeaseGrant TTL: 600", "RoleAdd name: 'r'")
              .map(line -> begin(() -> call(follower, line)))
              .toList();

      assertThat(put(cluster.follower, "k")).startsWith("503");
      for (Future<String> refusal : refusals) {
        assertThat(refusal.get()).isEqualTo("UNAVAILABLE: etcdserver: no leader");
      }
      cluster.proxy.heal();
      follower.put("later", "v");
      assertThat(follower.get("k")).isEmpty();
      assertThat(call(follower, "LeaseLeases")).startsWith("OK").doesNotContain("leases");
      assertThat(call(follower, "RoleList")).startsWith("OK").doesNotContain("roles");
    }
  }

  @Test
  void waitsForAFrozenLeaderEndWithItsTermAndNoWriteIsRepeated(@TempDir Path directory)
      throws Exception {
    try (var cluster = new ProxiedCluster(directory, 3, TestNode.options())) {
      TestNode frozen = cluster.members.leader();
      TestNode member = cluster.members.follower();
      EtcdClient leader = cluster.members.etcd(frozen);
      EtcdClient follower = cluster.members.etcd(member);
      succeed(follower, "LeaseGrant ID: 7 TTL: 600", "Put key: 'k' value: 'v'");
      await("the link")
          .until(() -> get(member, "/kv/k").startsWith("200") && cluster.proxy.seesLinkOf(member));

      cluster.proxy.holdResponses();
      Future<String> grpcWrite = begin(() -> call(follower, "Put key: 'grpc'"));
      Future<String> httpWrite = begin(() -> put(member, "http"));
      await("the writes")
          .until(() -> !leader.get("grpc").isEmpty() && !leader.get("http").isEmpty());
      cluster.proxy.freeze(frozen);
      Future<String> renewal = begin(() -> call(follower, "LeaseKeepAlive ID: 7"));
      Future<String> timeToLive = begin(() -> call(follower, "LeaseTimeToLive ID: 7"));
      Future<String> grpcRead = begin(() -> call(follower, "Range key: 'k'"));
      Future<String> httpRead = begin(() -> get(member, "/kv/k"));

      await("a new leader")
          .atMost(PATIENCE)
          .until(() ->
              member
                  .process()
                  .node()
                  .view()
                  .orElseThrow()
                  .status()
                  .leader()
                  .filter(it -> !it.equals(frozen.id()))
                  .isPresent());
      await("the end of all waits")
          .atMost(Duration.ofMillis(1_500))
          .until(() ->
              Stream.of(grpcWrite, httpWrite, renewal, timeToLive, grpcRead, httpRead)
                  .allMatch(Future::isDone));

      assertThat(renewal.get()).contains("\"TTL\":\"600\"");
      assertThat(timeToLive.get()).contains("\"grantedTTL\":\"600\"");
      assertThat(grpcRead.get()).contains("\"count\":\"1\"");
      // On a busy machine, the election can outlast the time that HTTP requests wait for a leader.
      assertThat(httpRead.get()).matches("(200|503) .*");
      assertThat(grpcWrite.get()).startsWith("UNAVAILABLE: etcdserver: request timed out");
      assertThat(httpWrite.get()).startsWith("504");
      cluster.proxy.heal();
      for (String key : List.of("grpc", "http")) {
        assertThat(follower.get(key)).extracting(KeyValue::getVersion).containsExactly(1L);
      }
    }
  }

  private static void moveClientPorts(ProxiedCluster cluster, int http, int etcd) {
    cluster.members.addresses().pretendClient(cluster.leader.id().name(), http);
    cluster.members.addresses().pretendEtcd(cluster.leader.id().name(), etcd);
  }

  private static Future<String> begin(Callable<String> request) {
    var result = new FutureTask<>(request);
    Thread.startVirtualThread(result);
    return result;
  }

  private static void succeed(EtcdClient client, String... lines) throws Exception {
    for (String line : lines) {
      assertThat(call(client, line)).as(line).startsWith("OK");
    }
  }

  private static String call(EtcdClient client, String line) throws Exception {
    return Rpc.parse(line).overGrpc(client, Map.of());
  }

  private static String put(TestNode member, String key) throws Exception {
    return new HttpCall("PUT", "/kv/" + key, Map.of(), "{\"value\":\"x\"}")
        .whole(member.api())
        .strip();
  }

  private static String get(TestNode member, String path) throws Exception {
    return new HttpCall("GET", path, Map.of(), "").whole(member.api()).strip();
  }
}
