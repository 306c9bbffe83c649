package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.google.common.base.Stopwatch;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.patience.SpeedLimits;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** A leader whose fsync does not return makes room for another, and comes back as a follower. */
class HangingDiskTest {

  /** Well over the ten election timeouts after which a member becomes unready. */
  private static final int HANGS_MILLIS =
      (int) Math.min(60_000, Patience.stretched(Duration.ofSeconds(10)).toMillis());

  @AutoClose private final SpeedLimits speed = new SpeedLimits();

  @Test
  void aLeaderWhoseDiskHangsGivesWayAndFollowsWhenItReturns(@TempDir Path root) throws Exception {
    try (var cluster = TestCluster.withFaults(root, 3)) {
      TestNode first = cluster.leader();
      assertThat(Http.put(first.api().resolve("/kv/a"), "1").statusCode()).isEqualTo(200);
      var hangs = List.of(FaultRule.slowFsync(HANGS_MILLIS));
      ok(first.admin().inject(new FaultRequest.Inject("test", 3_600_000, hangs)));

      var write =
          HttpRequest.newBuilder(first.api().resolve("/kv/b"))
              .header("Content-Type", "application/octet-stream")
              .PUT(BodyPublishers.ofString("1"));
      var _ = TestNode.HTTP.sendAsync(write.build(), BodyHandlers.discarding());

      await()
          .atMost(PATIENCE)
          .until(() -> readiness(first).body().contains("a disk write is stalled"));
      assertThat(readiness(first).statusCode()).isEqualTo(503);
      await().atMost(PATIENCE).until(() -> cluster.leader() != first);
      TestNode second = cluster.leader();
      assertThat(Http.put(second.api().resolve("/kv/a"), "2").statusCode()).isEqualTo(200);

      ok(first.admin().removeAllFaults());
      await().atMost(PATIENCE).until(() -> readiness(first).statusCode() == 200);
      assertThat(Http.get(first.api().resolve("/kv/a")).body()).contains("2");
      assertThat(ok(first.admin().status(false)).violations()).isEmpty();
    }
  }

  /** The election timeout is one second. A busy machine stretches all times by the same factor. */
  @Test
  @Tag("slow")
  void writesPauseForAtMostThreeTimeoutsAndARenewedLeaseOfFiveLives(@TempDir Path root)
      throws Exception {
    Duration timeout = Patience.stretched(Duration.ofSeconds(1));
    var options = TestNode.options(1L << 30, timeout.toMillis());
    try (var cluster = TestCluster.withEtcdAndFaults(root, 3, options)) {
      TestNode first = cluster.leader();
      TestNode follower = cluster.follower();
      EtcdClient client = cluster.etcd(follower);
      long lease = client.grant(timeout.multipliedBy(5).toSeconds());
      for (int i = 0; i < 20; i++) {
        client.put("leased", "1", lease); // the first writes of a new JVM are slow
      }
      var hangs = List.of(FaultRule.slowFsync((int) Math.min(60_000, 8 * timeout.toMillis())));
      ok(first.admin().inject(new FaultRequest.Inject("test", 3_600_000, hangs)));

      var sinceHang = Stopwatch.createStarted();
      var sinceWrite = Stopwatch.createStarted();
      while (sinceHang.elapsed().compareTo(timeout.multipliedBy(8)) < 0) {
        Http.postJson(
            URI.create("http://" + follower.etcd() + "/v3/lease/keepalive"),
            "{\"ID\":\"%d\"}".formatted(lease));
        int status = Http.put(follower.api().resolve("/kv/a"), "1").statusCode();
        speed.require("the write pause", sinceWrite.elapsed(), timeout.multipliedBy(3));
        if (status == 200) {
          sinceWrite.reset().start();
        }
      }

      assertThat(cluster.leader()).isNotSameAs(first);
      assertThat(client.put("after", "1")).isPositive();
      assertThat(client.get("leased")).hasSize(1);
      ok(first.admin().removeAllFaults());
    }
  }

  private static HttpResponse<String> readiness(TestNode node) throws Exception {
    return Http.get(node.api().resolve("/health/ready"));
  }
}
