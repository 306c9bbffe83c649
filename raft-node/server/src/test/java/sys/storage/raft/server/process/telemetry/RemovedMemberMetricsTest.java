package sys.storage.raft.server.process.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

class RemovedMemberMetricsTest {

  @Test
  void noSeriesNamesARemovedMember(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.of(directory, 1)) {
      TestNode leader = cluster.leader();
      URI metrics = leader.api().resolve("/metrics");
      Member learner = Member.of(cluster.start("passing").id());
      cluster.addLearner("passing");
      cluster.catchUp();
      assertThat(Http.get(metrics).body()).contains("To=\"passing\"");

      long index = cluster.status().configuration().index();
      var removal = new AdminRequest.RemoveLearner(cluster.id(), 1, index, learner);
      ok(leader.admin().removeLearner(removal));

      await()
          .atMost(TestCluster.PATIENCE)
          .untilAsserted(() ->
              assertThat(Http.get(metrics).body().lines())
                  .noneMatch(line -> line.contains("\"passing\"")));
    }
  }
}
