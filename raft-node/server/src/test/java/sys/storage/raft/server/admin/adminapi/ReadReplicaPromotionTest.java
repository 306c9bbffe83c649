package sys.storage.raft.server.admin.adminapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.TestCluster;

class ReadReplicaPromotionTest {

  /** The second cluster's own name ends as the names of read replicas do. */
  @ParameterizedTest
  @ValueSource(strings = {"demo", "demo-read"})
  void theLeaderPromotesALearnerButNoReadReplica(String name, @TempDir Path directory)
      throws IOException {
    try (var cluster = new TestCluster(directory)) {
      TestNode first = cluster.start(name + "-0");
      Member leader = cluster.member(name + "-0");
      TestCluster.ok(
          first.admin().bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, leader)));
      for (String learner : List.of(name + "-1", name + "-read-0")) {
        cluster.start(learner);
        cluster.addLearner(learner);
      }

      assertThatThrownBy(() ->
              cluster.reconfigure(List.of(leader, cluster.member(name + "-read-0")), List.of()))
          .hasMessageContaining(name + "-read-0 is a read replica and cannot vote");

      cluster.reconfigure(List.of(leader, cluster.member(name + "-1")), List.of());
      assertThat(cluster.status().configuration().voters()).hasSize(2);
    }
  }
}
