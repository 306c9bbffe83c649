package sys.storage.raft.server.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.TextFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.ProxiedCluster;

/** What a follower's clients see while its path to a healthy leader is slow or dead. */
class PathFaultsTest {

  @Test
  void readsAndRenewalsMoveToANewLinkAndWritesDoNot(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory, 3, TestNode.patientOptions())) {
      EtcdClient follower = cluster.members.etcd(cluster.follower);
      assertThat(call(follower, "LeaseGrant ID: 7 TTL: 600")).startsWith("OK");

      cluster.proxy.forgetConnectionsOf(cluster.follower);
      Future<String> write = begin(() -> call(follower, "Put key: 'k'"));
      Future<String> read = begin(() -> get(cluster.follower, "/kv/k"));

      assertThat(call(follower, "LeaseKeepAlive ID: 7")).contains("\"TTL\":\"600\"");
      assertThat(read.get()).startsWith("404");
      assertThat(write.get()).startsWith("UNAVAILABLE: etcdserver: request timed out");
      assertThat(follower.get("k")).isEmpty();
    }
  }

  enum Fault {
    FORGOTTEN_CONNECTIONS,
    DROPPED_LARGE_PACKETS
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void aRenewedLeaseOfFiveSecondsSurvives(Fault fault, @TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory, 3, TestNode.options())) {
      TestNode member = cluster.members.follower();
      EtcdClient follower = cluster.members.etcd(member);
      assertThat(call(follower, "LeaseGrant ID: 7 TTL: 5")).startsWith("OK");
      Thread.sleep(1_000);

      switch (fault) {
        case FORGOTTEN_CONNECTIONS -> cluster.proxy.forgetConnectionsOf(member);
        case DROPPED_LARGE_PACKETS -> cluster.proxy.dropPacketsOfLinksAbove(1_400);
      }
      Future<String> write =
          begin(() -> call(follower, "Put key: 'k' value: '%s'".formatted("x".repeat(4_000))));

      for (int renewal = 0; renewal < 5; renewal++) {
        Thread.sleep(700);
        assertThat(call(follower, "LeaseKeepAlive ID: 7")).contains("\"TTL\":\"5\"");
      }
      assertThat(write.get()).startsWith("UNAVAILABLE");
      assertThat(call(follower, "Put key: 'later'")).startsWith("OK");
    }
  }

  /** The value needs 11 s to the leader, and as long back to the follower. */
  @Tag("long")
  @Test
  void aLargeValueCrossesANarrowPathInBothDirections(@TempDir Path directory) throws Exception {
    try (var cluster = new ProxiedCluster(directory, 3, TestNode.patientOptions())) {
      EtcdClient follower = cluster.members.etcd(cluster.follower);
      follower.put("first", "v");
      var value = new byte[1_400_000];
      new Random(1).nextBytes(value);
      cluster.proxy.limit(cluster.follower, 1_000_000, Duration.ofMillis(40));

      // The client's wait ends before the value has arrived.
      var _ = call(follower, "Put key: 'k' value: '%s'".formatted(TextFormat.escapeBytes(value)));

      await("the value at the follower")
          .atMost(Duration.ofSeconds(30))
          .until(
              () -> call(follower, "Range key: 'k' serializable: true keys_only: true"),
              range -> range.contains("\"version\":\"1\""));
      // The proxy also delivers what a closed connection has left in its buffers.
      assertThat(cluster.leader.process().transport().counters().sentBytes())
          .as("one copy for each of the two followers")
          .isLessThan(3L * value.length);
      assertThat(cluster.proxy.longestUnansweredBytes())
          .as("the bytes that reached a member without a sign of life in return")
          .isLessThan(value.length / 2);
    }
  }

  private static Future<String> begin(Callable<String> request) {
    var result = new FutureTask<>(request);
    Thread.startVirtualThread(result);
    return result;
  }

  private static String call(EtcdClient client, String line) throws Exception {
    return Rpc.parse(line).overGrpc(client, Map.of());
  }

  private static String get(TestNode member, String path) throws Exception {
    return new HttpCall("GET", path, Map.of(), "").whole(member.api()).strip();
  }
}
