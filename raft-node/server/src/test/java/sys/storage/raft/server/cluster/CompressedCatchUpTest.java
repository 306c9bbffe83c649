package sys.storage.raft.server.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.Values;

/** Counts the bytes that a new learner receives for 2 MiB of JSON. */
class CompressedCatchUpTest {

  private static final int VALUES = 64;
  private static final int VALUE_BYTES = 32 << 10;
  private static final long TOTAL_BYTES = (long) VALUES * VALUE_BYTES;

  enum Source {
    LOG,
    SNAPSHOT
  }

  private final TestCluster cluster;

  CompressedCatchUpTest(@TempDir Path root) {
    cluster =
        new TestCluster(root, TestNode.shortLog(TestNode.options().core().snapshotChunkBytes()));
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void aLearnerReceivesJsonInAtMostHalfOfItsBytes(Source source) throws Exception {
    assertThat(bytesOfCatchUp(source)).isBetween(TOTAL_BYTES / 10, TOTAL_BYTES / 2);
  }

  private long bytesOfCatchUp(Source source) throws Exception {
    cluster.growWithEtcd(1);
    TestNode leader = cluster.leader();
    var random = new Random(1);
    for (int i = 0; i < VALUES; i++) {
      var _ =
          cluster
              .etcd(leader)
              .put("users/" + i, new String(Values.json(random, VALUE_BYTES), UTF_8));
    }
    if (source == Source.SNAPSHOT) {
      ok(leader.admin().snapshot(new AdminRequest.Snapshot(cluster.id(), 1)));
    }
    TestNode learner = cluster.start("learner");
    cluster.addLearner("learner");
    await().atMost(TestCluster.PATIENCE).until(() -> hash(learner).equals(hash(leader)));

    assertThat(Http.get(learner.api().resolve("/metrics")).body())
        .contains("raft_snapshots_installed_total " + (source == Source.SNAPSHOT ? 1 : 0));
    return learner.process().transport().counters().receivedBytes();
  }

  private static Optional<StateHash> hash(TestNode node) {
    return node.process().node().member().map(member -> member.state().hash());
  }
}
