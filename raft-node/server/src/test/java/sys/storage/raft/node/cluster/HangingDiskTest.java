package sys.storage.raft.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.node.testing.TestCluster.PATIENCE;
import static sys.storage.raft.node.testing.TestCluster.ok;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.admin.FaultRequest;
import sys.storage.raft.client.admin.FaultRule;
import sys.storage.raft.node.TestNode;
import sys.storage.raft.node.testing.Http;
import sys.storage.raft.node.testing.TestCluster;

/** A leader whose fsync does not return makes room for another, and comes back as a follower. */
class HangingDiskTest {

  /**
   * Twice as long as a leader is given: ten election timeouts, in which it has to get a processor.
   */
  private static final int HANGS_MILLIS =
      (int) Math.min(60_000, Patience.stretched(Duration.ofSeconds(10)).toMillis());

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
      var unused = TestNode.HTTP.sendAsync(write.build(), BodyHandlers.discarding());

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

  private static HttpResponse<String> readiness(TestNode node) throws Exception {
    return Http.get(node.api().resolve("/health/ready"));
  }
}
