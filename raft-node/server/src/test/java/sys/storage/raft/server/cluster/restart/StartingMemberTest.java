package sys.storage.raft.server.cluster.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

/** The first answers of a member after a restart. */
class StartingMemberTest {

  private static final RangeRequest LOCAL =
      RangeRequest.newBuilder().setKey(bytes("k")).setSerializable(true).build();

  @Test
  void theFirstLocalReadsSeeWhatWasWrittenDuringTheRestart(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root, TestNode.patientOptions())) {
      cluster.growWithEtcd(3);
      String name = cluster.follower().id().name();
      // This loads the classes of both clients, so that the reads below come early.
      assertThat(localStatus(cluster.node(name))).isEqualTo(404);
      cluster.stop(name);
      cluster.etcd(cluster.leader()).put("k", "v");

      TestNode started = cluster.start(name);
      var etcd = KVGrpc.newFutureStub(cluster.etcd(started).channel()).range(LOCAL);

      assertThat(localStatus(started)).isEqualTo(200);
      assertThat(etcd.get().getCount()).isEqualTo(1);
    }
  }

  @Test
  @Tag("long")
  void aMemberWithoutAMajorityServesLocalReadsAfterAPause(@TempDir Path root) throws Exception {
    try (var cluster = TestCluster.withEtcd(root, 2)) {
      cluster.stop("n0");
      cluster.stop("n1");

      TestNode alone = cluster.start("n0");

      assertThat(Http.get(alone.api().resolve("/health/live")).statusCode()).isEqualTo(200);
      assertThat(localStatus(alone)).isEqualTo(404);
      assertThat(cluster.etcd(alone).keys.range(LOCAL).getCount()).isZero();
    }
  }

  private static int localStatus(TestNode member) throws Exception {
    return Http.get(member.api().resolve("/kv/k?consistency=local")).statusCode();
  }
}
