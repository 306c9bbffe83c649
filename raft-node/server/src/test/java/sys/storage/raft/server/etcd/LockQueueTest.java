package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import io.grpc.Context;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.CampaignRequest;
import sys.storage.raft.etcd.api.ElectionGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.LeaderKey;
import sys.storage.raft.etcd.api.LeaderRequest;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.LockRequest;
import sys.storage.raft.etcd.api.LockResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.ResignRequest;
import sys.storage.raft.etcd.api.UnlockRequest;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** Locks and elections, in cases that {@link CoordinationScript} does not compare with etcd. */
@Tag("long")
class LockQueueTest extends SharedCluster {

  private static final long NO_LEASE = 0;

  private EtcdClient one() {
    return cluster().etcd(cluster().leader());
  }

  private EtcdClient other() {
    return cluster().etcd(cluster().follower());
  }

  private static LockResponse lock(EtcdClient client, String name, long lease) {
    return LockGrpc.newBlockingStub(client.channel())
        .lock(LockRequest.newBuilder().setName(bytes(name)).setLease(lease).build());
  }

  private static void unlock(EtcdClient client, LockResponse held) {
    var _ =
        LockGrpc.newBlockingStub(client.channel())
            .unlock(UnlockRequest.newBuilder().setKey(held.getKey()).build());
  }

  /** Begins a call that has to wait for its turn, and waits until it stands in line. */
  private <T> CompletableFuture<T> second(String name, Supplier<T> call) {
    var waiting = CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
    RangeRequest line =
        RangeRequest.newBuilder()
            .setKey(bytes(name + "/"))
            .setRangeEnd(bytes(name + "0"))
            .setCountOnly(true)
            .build();
    await()
        .atMost(TestCluster.PATIENCE)
        .until(() -> waiting.isDone() || one().keys.range(line).getCount() == 2);
    assertThat(waiting).isNotDone();
    return waiting;
  }

  @Test
  void aLockPassesFromOneToTheNext() throws Exception {
    long otherLease = other().grant(60);
    LockResponse held = lock(one(), "lock", one().grant(60));
    CompletableFuture<LockResponse> waiting =
        second("lock", () -> lock(other(), "lock", otherLease));
    unlock(one(), held);
    assertThat(waiting.get().getKey()).isNotEqualTo(held.getKey());
  }

  @Test
  void aWaiterFailsWhenItsOwnLeaseEnds() {
    long lease = other().grant(60);
    lock(one(), "outlived", one().grant(60));
    CompletableFuture<LockResponse> waiting =
        second("outlived", () -> lock(other(), "outlived", lease));

    one().leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());

    assertThatThrownBy(waiting::get).hasMessageContaining("session is expired");
  }

  /** With one lease for both, the second would take the place of the first. */
  @Test
  void aLockWithoutALeaseGetsOneOfItsOwn() throws Exception {
    LockResponse held = lock(one(), "leaseless", NO_LEASE);
    CompletableFuture<LockResponse> waiting =
        second("leaseless", () -> lock(other(), "leaseless", NO_LEASE));

    KeyValue key = one().get(held.getKey().toStringUtf8()).getFirst();
    assertThat(
            one()
                .leases
                .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(key.getLease()).build())
                .getGrantedTTL())
        .isEqualTo(60);
    unlock(one(), held);
    assertThat(waiting.get().getKey()).isNotEqualTo(held.getKey());
  }

  private static LeaderKey campaign(EtcdClient client, String name, long lease, String value) {
    return ElectionGrpc.newBlockingStub(client.channel())
        .campaign(
            CampaignRequest.newBuilder()
                .setName(bytes(name))
                .setLease(lease)
                .setValue(bytes(value))
                .build())
        .getLeader();
  }

  private String leader(String name) {
    return ElectionGrpc.newBlockingStub(one().channel())
        .leader(LeaderRequest.newBuilder().setName(bytes(name)).build())
        .getKv()
        .getValue()
        .toStringUtf8();
  }

  @Test
  void oneLeadsAtATimeAlsoWithoutALease() throws Exception {
    LeaderKey first = campaign(one(), "election", NO_LEASE, "first");
    assertThat(first.getLease()).isNotZero();
    CompletableFuture<LeaderKey> waiting =
        second("election", () -> campaign(other(), "election", NO_LEASE, "second"));
    assertThat(leader("election")).isEqualTo("first");

    var _ =
        ElectionGrpc.newBlockingStub(one().channel())
            .resign(ResignRequest.newBuilder().setLeader(first).build());
    assertThat(waiting.get().getLease()).isNotEqualTo(first.getLease());
    assertThat(leader("election")).isEqualTo("second");
  }

  /** Etcd tells such a candidate that it has won. */
  @Test
  void aCandidateWhoseLeaseHasExpiredIsNotElected() {
    LeaderKey first = campaign(one(), "expired", NO_LEASE, "first");
    long lease = one().grant(60);
    CompletableFuture<LeaderKey> waiting =
        second("expired", () -> campaign(other(), "expired", lease, "second"));

    for (long revoked : List.of(lease, first.getLease())) {
      var _ = one().leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(revoked).build());
    }

    assertThatThrownBy(waiting::join).hasMessageContaining("session is expired");
  }

  @Test
  void aClientThatGivesUpWithoutAQuorumLeavesTheQueueLater(@TempDir Path directory)
      throws Exception {
    try (ThreeMembers cluster = ThreeMembers.ofRaftCluster(directory);
        Context.CancellableContext call = Context.current().withCancellation()) {
      EtcdClient client = cluster.client(ThreeMembers.OWN);
      long lease = client.grant(1_000);
      String key = "outage/" + Long.toHexString(lease);
      lock(client, "outage", client.grant(1_000));
      var _ =
          CompletableFuture.runAsync(
              call.wrap(() -> {
                lock(client, "outage", lease);
              }),
              Thread::startVirtualThread);
      await().atMost(TestCluster.PATIENCE).until(() -> !client.get(key).isEmpty());

      cluster.loseQuorum();
      call.cancel(null);
      Thread.sleep(Store.TIMEOUT_MILLIS + 1_000); // The outage outlasts the first attempt to leave.
      cluster.regainQuorum();

      await().atMost(TestCluster.PATIENCE).until(() -> client.get(key).isEmpty());
    }
  }

  @Test
  void aLeaderThatCampaignsAgainIsFoundByItsNewValue() {
    long lease = one().grant(60);
    LeaderKey before = campaign(one(), "address", lease, "10.0.0.1");
    LeaderKey after = campaign(other(), "address", lease, "10.0.0.2");
    assertThat(after).isEqualTo(before);
    assertThat(leader("address")).isEqualTo("10.0.0.2");
  }
}
