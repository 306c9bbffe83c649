package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.DiskNodes;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;

class LargeStoreSnapshotTest {
  private static final String VALUE = "v".repeat(512 << 10);

  /** Two of these fill a log segment of the tests, so the log is hardly larger than the values. */
  private static final String PACKED_VALUE = "v".repeat(500 << 10);

  @Test
  void aLargeStoreSavesAfterEnoughWritesAndNotAfterTheInterval(@TempDir Path directory)
      throws Exception {
    try (TestNode node = start(directory, TestNode.options().state())) {
      RaftMember member = node.process().node().member().orElseThrow();
      put(node, 70, VALUE);
      // Until the history is full, overwriting a key adds data. Many overwrites during a snapshot
      // would inflate the history, whose later shrinking causes one more snapshot.
      put(node, 3, VALUE);
      long saved = member.takeSnapshot(TransferThrottle.UNLIMITED).get().index();

      put(node, 10, VALUE);
      await().atMost(PATIENCE).until(() -> member.snapshotStatus().dueRatio() > 0.1);
      assertThat(member.snapshotStatus().dueRatio()).isLessThan(0.5);
      assertThat(member.snapshotStatus().unsavedLogBytes()).isGreaterThan(10L * VALUE.length());

      put(node, 70, VALUE);
      await().atMost(PATIENCE).until(() -> member.status().snapshotIndex() > saved);
    }
  }

  @Test
  void overwritesThatTheHistoryRetainsAreNotSavedAgainAndAgain(@TempDir Path directory)
      throws Exception {
    // With the default number of revisions, a member also retains ten minutes of history.
    var retaining = new HistoryLimits(HistoryLimits.DEFAULTS.historyRevisions(), 1 << 20);
    try (TestNode node = start(directory, retaining)) {
      RaftMember member = node.process().node().member().orElseThrow();
      put(node, 35, PACKED_VALUE);
      put(node, 35, PACKED_VALUE);
      long saved = member.takeSnapshot(TransferThrottle.UNLIMITED).get().index();
      await().atMost(PATIENCE).until(() -> member.status().snapshotIndex() == saved);

      for (int round = 0; round < 4; round++) {
        put(node, 35, PACKED_VALUE);
      }

      assertThat(member.snapshotStatus().unsavedLogBytes())
          .isGreaterThan(140L * PACKED_VALUE.length());
      assertThat(member.snapshotStatus().dueRatio()).isLessThan(1);
    }
  }

  /** Starts a cluster of one member whose snapshot interval has nearly always passed. */
  private static TestNode start(Path directory, HistoryLimits history) throws Exception {
    MemberOptions usual = TestNode.options();
    var options =
        new MemberOptions(
            usual.core(),
            usual.storage(),
            history,
            Duration.ofMillis(100),
            usual.snapshotLogBytes(),
            usual.stateBytes(),
            usual.queuedRequests(),
            usual.queuedMessages(),
            usual.stateComparisonInterval());
    TestNode node = TestNode.start("n0", directory, options, new TestNode.Addresses());
    ok(node.admin().bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, Member.of(node.id()))));
    return node;
  }

  private static void put(TestNode node, int keys, String value) throws Exception {
    for (int i = 0; i < keys; i++) {
      assertThat(Http.put(DiskNodes.key(node, "k" + i), value).statusCode()).isEqualTo(200);
    }
  }
}
