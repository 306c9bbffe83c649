package sys.storage.raft.server.cluster;

import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

class EmptiedStoreTest {

  @Test
  void aStoreThatIsEmptiedDuringASnapshotAcceptsWritesAfterwards(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.withEtcdAndFaults(directory, 1, TestNode.options(24 << 20))) {
      TestNode node = cluster.leader();
      RaftMember member = node.process().node().member().orElseThrow();
      for (int key = 0; member.full().isEmpty(); key++) {
        put(node, key);
      }

      try (var _ = member.state().capture()) {
        cluster
            .etcd(node)
            .answer(
                DeleteRangeRequest.newBuilder()
                    .setKey(EtcdClient.bytes("k"))
                    .setRangeEnd(EtcdClient.bytes("l"))
                    .build());
        await().atMost(PATIENCE).until(() -> member.full().isPresent());
      }

      await().atMost(PATIENCE).until(() -> put(node, 0) == 200);
    }
  }

  private static int put(TestNode node, int key) throws Exception {
    return Http.put(node.api().resolve("/kv/k" + key), "v".repeat(100_000)).statusCode();
  }
}
