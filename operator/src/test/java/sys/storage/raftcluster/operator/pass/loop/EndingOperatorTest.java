package sys.storage.raftcluster.operator.pass.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raftcluster.operator.edits.EditedCluster;
import sys.storage.raftcluster.operator.edits.TlsStory;
import sys.storage.raftcluster.operator.pass.act.ApiServerWrites;

/**
 * An operator that is told to end stops its watches first, and forgets what they have shown. A pass
 * that is still under way then must not take the cluster for one without a StatefulSet: its status
 * would say {@code QuorumLost} until the next operator has started.
 */
class EndingOperatorTest {

  @Test
  void theLastPassReportsNothingFalse(@TempDir Path volumes)
      throws IOException, InterruptedException {
    var cluster =
        new EditedCluster(
            volumes,
            TestOperator.types(),
            (client, nodes, clock) ->
                TestOperator.of(new ApiServerWrites(client, clock), nodes, clock));
    new TlsStory(cluster, 1).begin(false);
    JsonNode before = cluster.resource().orElseThrow().path("status");
    assertThat(before.path("phase").asText()).isEqualTo("Ready");
    cluster.stopWatches();
    cluster.pass();
    assertThat(cluster.resource().orElseThrow().path("status")).isEqualTo(before);
  }
}
