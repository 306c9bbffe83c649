package sys.storage.raft.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import com.sun.net.httpserver.HttpServer;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EarlierRelease;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.PeerProxy;
import sys.storage.raft.server.testing.TestCluster;

/** The end of a rolling update: the level rises when the last member has the new release. */
class FeatureLevelTest {

  private static final int LOWEST = FeatureLevel.LOWEST;
  private static final int HIGHEST = FeatureLevel.HIGHEST;

  @Test
  void theLevelRisesWhenEveryMemberKnowsTheNextOne(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.of(directory, 1, EarlierRelease.withoutLooking())) {
      cluster.start("n1");
      assertThat(level(cluster.node("n1"))).contains(new NodeStatus.FeatureLevel(0, HIGHEST));
      cluster.addLearner("n1");
      cluster.catchUp();
    }
    try (var cluster = new TestCluster(directory)) {
      TestNode learner = cluster.start("n1");
      var asked = new AtomicInteger();
      HttpServer older =
          EarlierRelease.adminPort(
              learner, asked, status -> status.withObject("/featureLevel").put("highest", LOWEST));
      try {
        cluster.addresses().pretendAdmin("n1", older.getAddress().getPort());
        TestNode leader = cluster.start("n0");
        await().atMost(PATIENCE).until(() -> asked.get() > 2);
        assertThat(level(leader)).contains(new NodeStatus.FeatureLevel(LOWEST, HIGHEST));

        cluster.addresses().pretendAdmin("n1", learner.adminUri().getPort());
        cluster.nodes().forEach(FeatureLevelTest::awaitHighest);
      } finally {
        older.stop(0);
      }
    }
  }

  @Test
  void aLeaderTakesNoCommandBelowTheLowestLevel(@TempDir Path directory) throws Exception {
    try (var cluster = new TestCluster(directory, EarlierRelease.withoutLooking())) {
      TestNode member = cluster.start("n0");
      ok(
          member
              .admin()
              .bootstrap(new AdminRequest.Bootstrap(cluster.id(), 1, cluster.member("n0"))));
      var refused = Http.put(cluster.leader().api().resolve("/kv/k"), "v");
      assertThat(refused.statusCode()).isEqualTo(503);
      assertThat(refused.headers().firstValue("X-Raft-Reason"))
          .contains("the cluster is raising its feature level");
    }
  }

  @Test
  void aPeerOfAnOlderReleaseIsSentNothingUntilItIsUpgraded(@TempDir Path directory)
      throws Exception {
    try (var proxy = new PeerProxy();
        var cluster = new TestCluster(directory)) {
      proxy.pretendLevel(LOWEST - 1);
      cluster.addresses().connectThrough(proxy);
      cluster.grow(1);
      TestNode learner = cluster.start("n1");
      cluster.addLearner("n1");
      await()
          .atMost(PATIENCE)
          .until(() -> cluster.leader().process().transport().counters().droppedMessages() > 0);
      assertThat(learner.process().transport().counters().receivedBytes()).isZero();

      proxy.pretendLevel(LOWEST);
      awaitHighest(learner);
    }
  }

  @Test
  void aFollowerThatCannotUseItsOlderLeaderIsNotReady(@TempDir Path directory) throws Exception {
    try (var proxy = new PeerProxy();
        var cluster = new TestCluster(directory, EarlierRelease.withoutLooking())) {
      cluster.addresses().connectThrough(proxy);
      cluster.grow(2);
      URI ready = cluster.follower().api().resolve("/health/ready");
      await().atMost(PATIENCE).until(() -> Http.get(ready).statusCode() == 200);

      proxy.cutLinks();

      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> assertThat(Http.get(ready).body()).contains("a release before 0.6.0"));
    }
  }

  /** As during a change of RAFT_HISTORY_REVISIONS, member by member. */
  @Test
  void allMembersKeepAsMuchHistoryAsTheLeaderIsSetTo(@TempDir Path directory) throws Exception {
    try (var cluster = TestCluster.of(directory, 1, keeping(1_000))) {
      TestNode learner = cluster.start("n1", keeping(5));
      cluster.addLearner("n1");
      awaitHighest(learner);
      for (int i = 0; i < 20; i++) {
        assertThat(Http.put(cluster.leader().api().resolve("/kv/k"), "v").statusCode())
            .isEqualTo(200);
      }
      awaitRead(learner, 200);

      cluster.stop("n0");
      TestNode leader = cluster.start("n0", keeping(5));
      awaitRead(leader, 410);
      awaitRead(learner, 410);
    }
  }

  private static void awaitHighest(TestNode node) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(level(node)).contains(new NodeStatus.FeatureLevel(HIGHEST, HIGHEST)));
  }

  /** Reads the third of twenty revisions until it is answered so. */
  private static void awaitRead(TestNode node, int status) {
    URI old = node.api().resolve("/kv?consistency=local&revision=3");
    await().atMost(PATIENCE).until(() -> Http.get(old).statusCode() == status);
  }

  private static MemberOptions keeping(long revisions) {
    MemberOptions options = TestNode.options();
    return new MemberOptions(
        options.core(),
        options.storage(),
        new HistoryLimits(revisions, 1 << 20),
        options.snapshotInterval(),
        options.snapshotLogBytes(),
        options.stateBytes(),
        options.queuedRequests(),
        options.queuedMessages(),
        options.stateComparisonInterval());
  }

  private static Optional<NodeStatus.FeatureLevel> level(TestNode node) {
    return ok(node.admin().status(false)).featureLevel();
  }
}
