package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import io.grpc.StatusException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.Scheduler;
import sys.storage.raft.engine.standby.etcd.EtcdClient.Probe;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.engine.store.lease.Lessor;
import sys.storage.raft.engine.store.lease.RenewalResult;
import sys.storage.raft.engine.store.lease.StoredLeases;
import sys.storage.raft.etcd.api.AuthEnableRequest;
import sys.storage.raft.etcd.api.AuthUserListRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcdlink.EtcdOnlyCalls;
import sys.storage.raft.etcdlink.GrpcEtcdClient;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;

/** What callers meet once etcd's address leads to a member. */
class ClientsFromEtcdTest {
  private final TestCluster cluster;
  private final TestNode node;
  private final RaftMember member;
  private final EtcdClient client;
  private final PrimaryAccess access;

  ClientsFromEtcdTest(@TempDir Path root) throws IOException {
    cluster = TestCluster.withEtcd(root, 1);
    node = cluster.leader();
    member = node.process().node().member().orElseThrow();
    client = cluster.etcd(node);
    access = PrimaryAccess.of("1", List.of("http://" + node.etcd())).toEtcd();
    assertThat(client.get("k")).isEmpty();
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  private void execute(StandbyCommand command) {
    var _ = member.execute(StandbyCodec.encode(command)).join();
  }

  private void follow() {
    ok(
        node.admin()
            .setPrimaryAccess(
                new AdminRequest.SetPrimaryAccess(cluster.id(), 1, Optional.of(access))));
    execute(new StandbyCommand.Follow(0));
  }

  private void beginSwitch() {
    follow();
    execute(new StandbyCommand.Promote(1));
  }

  private void takeOver() {
    execute(
        new StandbyCommand.TakeOver(
            2, cluster.id(), new UUID(1, 1), 1_800_000_000_000_000_000L, false));
  }

  private Future<PutResponse> heldWrite() {
    var put = PutRequest.newBuilder().setKey(EtcdClient.bytes("k")).build();
    Future<PutResponse> write = KVGrpc.newFutureStub(client.channel()).put(put);
    assertThatThrownBy(() -> write.get(500, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    return write;
  }

  @Test
  void aWriteDuringTheSwitchIsExecutedOnceAfterTheTakeOver() throws Exception {
    beginSwitch();
    Future<PutResponse> write = heldWrite();
    takeOver();
    assertThat(write.get().getHeader().getRevision())
        .isEqualTo(client.get("k").getFirst().getCreateRevision());
  }

  @Test
  void aWriteDuringTheSwitchIsRefusedAfterAnUndo() {
    beginSwitch();
    Future<PutResponse> write = heldWrite();
    execute(new StandbyCommand.Follow(2));
    assertThatThrownBy(write::get).hasMessageContaining("this cluster is a standby");
  }

  @Test
  void noSwitchBeginsBeforeTheFirstCopy() {
    follow();
    assertThat(node.admin().promote(new AdminRequest.Promote(cluster.id(), 1, 1)).toString())
        .contains("would take over empty");
  }

  @Test
  void aStandbyDoesNotMistakeItselfForEtcd() throws Exception {
    follow();
    try (var link = new GrpcEtcdClient(access)) {
      assertThat(link.probe(access.endpoints(), PATIENCE))
          .extracting(Probe::outcome)
          .containsExactly(Probe.Outcome.REPLACED);
      assertThatThrownBy(link::head).hasMessageContaining(EtcdOnlyCalls.REFUSAL);
    }
  }

  @Test
  void aLeaseGetsItsFullTtlOnceEtcdCanNoLongerRenewIt() {
    var clock = new ManualClock();
    var lessor = new Lessor(new StoredLeases((ReadableState) member.state()), clock);
    beginSwitch();
    lessor.look(member);
    takeOver();
    long lease = client.grant(1_000);
    while (clock.now < TimeUnit.SECONDS.toNanos(20)) {
      clock.now += Lessor.LOOK_NANOS;
      lessor.look(member);
    }
    assertThat(lessor.secondsLeft(lease)).hasValue(995);
  }

  @Test
  void theTimeWithoutLeasesStartsNoWorkAndDoesNotExtendTheFirstLease() {
    var clock = new ManualClock();
    var leases = new StoredLeases((ReadableState) member.state());
    var lessor = new Lessor(leases, clock);
    lessor.look(member);
    while (clock.now < TimeUnit.SECONDS.toNanos(20)) {
      clock.now += Lessor.LOOK_NANOS;
      lessor.tick(member);
    }
    long lease = client.grant(1_000);
    assertThat(lessor.renew(member, lease, Runnable::run).join())
        .isEqualTo(new RenewalResult.Renewed(1_000));
    lessor.look(member);
    assertThat(lessor.secondsLeft(lease)).hasValue(1_000);
  }

  @Test
  void aTokenOfEtcdMakesItsClientLogInAgain() {
    var anonymous = new AuthClient(client.channel());
    anonymous.addUser("root", "p");
    anonymous.send(AuthEnableRequest.newBuilder());
    AuthClient arrived = anonymous.withHeader("token", "abcdefghABCDEFGH.17");

    assertThatThrownBy(() -> arrived.send(AuthUserListRequest.newBuilder()))
        .hasMessage("UNAUTHENTICATED: etcdserver: invalid auth token");
    assertThatThrownBy(() -> cancelReason(arrived))
        .hasMessageContainingAll("UNAVAILABLE", "log in again");
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> cancelReason(arrived).contains("invalid auth token"));
  }

  private static String cancelReason(AuthClient caller)
      throws StatusException, InterruptedException {
    var stream = WatchGrpc.newBlockingV2Stub(caller.channel()).watch();
    var create = WatchCreateRequest.newBuilder().setKey(EtcdClient.bytes("k"));
    stream.write(WatchRequest.newBuilder().setCreateRequest(create).build());
    return stream.read().getCancelReason();
  }

  private static final class ManualClock implements Scheduler {
    private long now;

    @Override
    public long nanos() {
      return now;
    }

    @Override
    public void after(long nanos, Runnable task) {
      throw new AssertionError("no lease is due");
    }
  }
}
