package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Inbox;
import sys.storage.raft.server.testing.TestCluster;

@Tag("long")
class SlowLeaderTest {

  /**
   * Raft's event loop completes these requests. If it waited, the followers would hold an election.
   */
  @Test
  void renewalsAndStatusAreAnsweredWhileTheLeadersStateIsLocked(@TempDir Path directory)
      throws IOException {
    try (var cluster = new TestCluster(directory, TestNode.patientOptions())) {
      cluster.growWithEtcd(2);
      TestNode leader = cluster.leader();
      var state = (KeyValueState) leader.process().node().member().orElseThrow().state();
      await("the last feature level").until(() -> state.featureLevel() == FeatureLevel.HIGHEST);
      List<EtcdClient> clients = List.of(cluster.etcd(leader), cluster.etcd(cluster.follower()));
      // A renewal waits for the entries before it, and a new leader soon writes one about the
      // leases that it finds. That entry comes before its first expiry.
      clients.getFirst().grant(1);
      await("the first expiry").until(() -> state.leaseCount() == 0);
      long lease = clients.getFirst().grant(1_000);

      whileLocked(
          state,
          () -> {
            for (EtcdClient client : clients) {
              var answers = new Inbox<LeaseKeepAliveResponse>();
              LeaseGrpc.newStub(client.channel())
                  .leaseKeepAlive(answers)
                  .onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
              await("the renewal").until(() -> !answers.received.isEmpty());
              assertThat(answers.received.remove().getTTL()).isEqualTo(1_000);
            }
            assertThat(leader.admin().status(true)).isInstanceOf(Answer.Ok.class);
          });
    }
  }

  /** A writer that waits for this reader blocks all further readers, as a long command does. */
  private static void whileLocked(KeyValueState state, Runnable requests) {
    var writer = new Thread(() -> state.capture().close());
    await("the read lock")
        .until(() ->
            state
                .readAtOnce(() -> {
                  writer.start();
                  await("the writer").until(() -> writer.getState() == Thread.State.WAITING);
                  requests.run();
                  return Optional.of(true);
                })
                .isPresent());
    Uninterruptibles.joinUninterruptibly(writer);
  }

  @Test
  void aFollowerWaitsForALeaderThatNeedsLongerForALargeCommand(@TempDir Path directory)
      throws IOException {
    try (var cluster = new TestCluster(directory, TestNode.patientOptions())) {
      cluster.growWithEtcd(2);
      EtcdClient follower = cluster.etcd(cluster.follower());
      long lease = follower.grant(1_000);
      follower.put("leased", "v", lease);
      follower.put("a", "v");
      var leader = (KeyValueState) cluster.leader().process().node().member().orElseThrow().state();

      var range =
          DeleteRangeRequest.newBuilder()
              .setKey(EtcdClient.bytes("a"))
              .setRangeEnd(EtcdClient.bytes("b"));
      assertThat(slowly(leader, () -> follower.keys.deleteRange(range.build())).getDeleted())
          .isOne();

      var revocation = LeaseRevokeRequest.newBuilder().setID(lease).build();
      slowly(leader, () -> follower.leases.leaseRevoke(revocation));
      assertThat(follower.get("leased")).isEmpty();
    }
  }

  private static <T> T slowly(KeyValueState leader, Supplier<T> write) {
    // A reader is woken on the apply thread, so the leader's command takes this long.
    Duration delay = Duration.ofMillis(Store.TIMEOUT_MILLIS + 3_000);
    try (var reader = leader.subscribe(() -> Uninterruptibles.sleepUninterruptibly(delay))) {
      reader.resume();
      reader.add(KeyRange.ALL);
      assertThat(reader.pause(leader.revision() + 1)).isTrue();
      return write.get();
    }
  }
}
