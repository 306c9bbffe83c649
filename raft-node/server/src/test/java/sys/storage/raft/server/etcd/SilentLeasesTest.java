package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Changes of leader do not keep the lease of a dead client, and a stable leader logs no renewal.
 */
@Tag("long")
class SilentLeasesTest {

  private static final Duration TTL = Patience.stretched(Duration.ofSeconds(4));

  private static void renew(EtcdClient client, long lease) throws Exception {
    var stream = LeaseGrpc.newBlockingV2Stub(client.channel()).leaseKeepAlive();
    stream.write(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    assertThat(stream.read().getTTL()).isEqualTo(TTL.toSeconds());
    stream.halfClose();
  }

  @Test
  void aSilentLeaseEndsAmongHandOversAndARenewedOneStays(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withEtcd(directory, 3)) {
      cluster.awaitHighestFeatureLevel();
      EtcdClient client = cluster.etcd(cluster.leader());
      long alive = client.grant(TTL.toSeconds());
      long began = System.nanoTime();
      client.put("dead", "", client.grant(TTL.toSeconds()));
      client.put("alive", "", alive);

      await()
          .pollInterval(TTL.dividedBy(4))
          .atMost(TTL.multipliedBy(5))
          .until(() -> {
            renew(client, alive);
            TestNode leader = cluster.leader();
            var _ =
                leader
                    .admin()
                    .transferLeader(
                        new AdminRequest.TransferLeader(
                            TestCluster.ID,
                            ok(leader.admin().status(false)).operatorEpoch(),
                            Optional.empty()));
            return client.get("dead").isEmpty();
          });
      assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(TTL);
      assertThat(client.get("alive")).hasSize(1);

      await()
          .pollInterval(TTL.dividedBy(2))
          .during(TTL)
          .atMost(TTL.multipliedBy(5))
          .until(() -> {
            long before = cluster.status().commitIndex();
            renew(client, alive);
            return cluster.status().commitIndex() == before;
          });
    }
  }

  /** No member has witnessed the time, so only the log can carry it. */
  @Test
  void aSilentLeaseEndsAmongRestartsOfTheOnlyMember(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.withEtcd(directory, 1)) {
      cluster.awaitHighestFeatureLevel();
      EtcdClient first = cluster.etcd(cluster.leader());
      first.put("dead", "", first.grant(TTL.toSeconds()));

      await()
          .pollInterval(TTL.dividedBy(2))
          .atMost(TTL.multipliedBy(8))
          .until(() -> {
            var _ =
                cluster
                    .leader()
                    .process()
                    .node()
                    .member()
                    .orElseThrow()
                    .takeSnapshot(TransferThrottle.UNLIMITED)
                    .get();
            cluster.stop("n0");
            try (var client = new EtcdClient(cluster.start("n0").etcd())) {
              return client.get("dead").isEmpty();
            }
          });
    }
  }
}
