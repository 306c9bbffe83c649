package sys.storage.raft.server.peers.standbylink;

import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.PromotionMode;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.engine.member.MemberOptions;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;

/** A cluster that can be a primary or a standby, and the operator's calls for that. */
record Region(TestCluster cluster) implements AutoCloseable {

  /** A forced promotion waits ten seconds for the primary. */
  private static final Duration LONGEST_STEP = PATIENCE.multipliedBy(2);

  static Region of(Path root, int voters) throws IOException {
    return of(root, voters, TestNode.options());
  }

  static Region of(Path root, int voters, MemberOptions options) throws IOException {
    TestCluster cluster = new TestCluster(root, options).distinct();
    cluster.growWithEtcd(voters);
    return new Region(cluster);
  }

  List<String> endpoints() {
    return cluster.nodes().stream().map(node -> node.api().toString()).toList();
  }

  void tell(PrimaryAccess access) {
    var request = new AdminRequest.SetPrimaryAccess(cluster.id(), 1, Optional.of(access));
    cluster.nodes().forEach(node -> ok(node.admin().setPrimaryAccess(request)));
  }

  void tell(Region primary) {
    tell(
        new PrimaryAccess(
            UUID.randomUUID().toString(),
            primary.endpoints(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(PromotionMode.AUTOMATIC),
            Optional.empty()));
  }

  void follow(Region primary) {
    tell(primary);
    follow();
  }

  Answer<?> tryToFollow() {
    return cluster
        .leader()
        .admin()
        .follow(new AdminRequest.Follow(cluster.id(), 1, status().roleVersion()));
  }

  void follow() {
    await().atMost(PATIENCE).until(() -> tryToFollow() instanceof Answer.Ok<?>);
  }

  StandbyStatus.Promotion promote() {
    beginPromotion();
    return awaitPromotion();
  }

  void confirmTakeover() {
    String code =
        awaitStatus(it -> it.copying().flatMap(StandbyStatus.Copying::takeover).isPresent())
            .copying()
            .flatMap(StandbyStatus.Copying::takeover)
            .orElseThrow()
            .code();
    ok(cluster.leader().admin().confirm(new AdminRequest.Confirm(cluster.id(), 1, code)));
  }

  void beginPromotion() {
    await()
        .atMost(PATIENCE)
        .until(() ->
            cluster
                    .leader()
                    .admin()
                    .promote(new AdminRequest.Promote(cluster.id(), 1, status().roleVersion()))
                instanceof Answer.Ok<?>);
  }

  StandbyStatus.Promotion awaitPromotion() {
    return awaitStatus(it -> it.promotion().isPresent()).promotion().orElseThrow();
  }

  StandbyStatus status() {
    return cluster.status().standby().orElse(StandbyStatus.ORDINARY);
  }

  StandbyStatus awaitStatus(Predicate<StandbyStatus> wanted) {
    return await().atMost(LONGEST_STEP).until(this::status, wanted);
  }

  /** Waits until the standby reports a state with a message that contains the text. */
  void awaitCopying(String state, String text) {
    var _ =
        awaitStatus(status ->
            status
                .copying()
                .filter(it -> it.state().equals(state) && it.message().contains(text))
                .isPresent());
  }

  /** Waits until every member has the data of the primary's leader, in the primary's epoch. */
  void awaitCopyOf(Region primary) {
    await()
        .atMost(LONGEST_STEP)
        .until(() -> {
          long wanted = hash(primary.cluster.leader());
          return status().epoch() == primary.status().epoch()
              && status().epoch() > 0
              && cluster.nodes().stream().allMatch(node -> hash(node) == wanted);
        });
  }

  private static long hash(TestNode node) {
    return node.process().node().member().map(RaftMember::state).orElseThrow().hash().hash();
  }

  /** A client of the leader. */
  EtcdClient etcd() {
    return cluster.etcd(cluster.leader());
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
