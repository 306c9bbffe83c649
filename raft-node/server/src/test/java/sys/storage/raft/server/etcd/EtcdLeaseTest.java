package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.ok;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** Keys end with their leases, which never end early. */
@Tag("long")
class EtcdLeaseTest extends SharedCluster {

  /** Long enough that a renewal comes in time on a busy machine. */
  private static final long RENEWED_SECONDS = Patience.stretched(Duration.ofSeconds(5)).toSeconds();

  @Test
  void aKeyEndsWithItsLeaseAndNotBefore() throws InterruptedException {
    EtcdClient client = cluster().etcd(cluster().follower());
    long lease = client.grant(RENEWED_SECONDS);
    var answers = new Inbox<LeaseKeepAliveResponse>();
    StreamObserver<LeaseKeepAliveRequest> renewals =
        LeaseGrpc.newStub(client.channel()).leaseKeepAlive(answers);
    client.put("leased", "x", lease);

    long renewed = 0;
    for (int i = 0; i < 3; i++) {
      Thread.sleep(1_000);
      assertThat(client.get("leased")).isNotEmpty();
      renewed = System.nanoTime();
      renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
      await().until(() -> !answers.received.isEmpty());
      assertThat(answers.received.remove().getTTL()).isEqualTo(RENEWED_SECONDS);
    }
    await().atMost(TestCluster.PATIENCE).until(() -> client.get("leased").isEmpty());
    assertThat(Duration.ofNanos(System.nanoTime() - renewed))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(RENEWED_SECONDS));
  }

  @Test
  void aLeaseWithManyKeysIsRevokedInOneRevision() {
    EtcdClient client = cluster().etcd(cluster().follower());
    long lease = client.grant(1_000);
    long revision = 0;
    for (int batch = 0; batch < 250; batch++) {
      var puts = TxnRequest.newBuilder();
      for (int i = 0; i < 100; i++) {
        var put =
            PutRequest.newBuilder()
                .setKey(EtcdClient.bytes("many/" + batch + "/" + i))
                .setLease(lease);
        puts.addSuccess(RequestOp.newBuilder().setRequestPut(put));
      }
      revision = client.keys.txn(puts.build()).getHeader().getRevision();
    }

    var revoked = client.leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());

    assertThat(revoked.getHeader().getRevision()).isEqualTo(revision + 1);
    var left =
        RangeRequest.newBuilder()
            .setKey(EtcdClient.bytes("many/"))
            .setRangeEnd(EtcdClient.bytes("many0"));
    assertThat(client.keys.range(left.build()).getCount()).isZero();
  }

  @Test
  void aNewLeaderGivesALeaseItsWholeTimeAgain() throws InterruptedException {
    TestNode leader = cluster().leader();
    long lease = cluster().etcd(leader).grant(RENEWED_SECONDS);
    cluster().etcd(leader).put("kept", "x", lease);
    // The term's first record of silence may come after the grant, and only a renewal ends that.
    Thread.sleep(1_000);
    var answers = new Inbox<LeaseKeepAliveResponse>();
    LeaseGrpc.newStub(cluster().etcd(leader).channel())
        .leaseKeepAlive(answers)
        .onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    await().until(() -> !answers.received.isEmpty());
    Thread.sleep(1_000);

    NodeStatus status = ok(leader.admin().status(false));
    long changed = System.nanoTime();
    ok(
        leader
            .admin()
            .transferLeader(
                new AdminRequest.TransferLeader(
                    TestCluster.ID, status.operatorEpoch(), Optional.empty())));
    EtcdClient client = cluster().etcd(cluster().leader());
    await().atMost(TestCluster.PATIENCE).until(() -> client.get("kept").isEmpty());
    assertThat(Duration.ofNanos(System.nanoTime() - changed))
        .isGreaterThanOrEqualTo(Duration.ofSeconds(RENEWED_SECONDS));
  }
}
