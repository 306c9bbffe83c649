package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.harness.fixtures.Statuses;
import sys.storage.harness.model.Specs;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedAuth;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.RootPassword;
import sys.storage.raftcluster.operator.pass.report.ReportInputs;
import sys.storage.raftcluster.operator.pass.report.StatusReport;

class AuthenticationTest {
  private static final RootPassword PASSWORD = new RootPassword("secret", "v2");
  private static final Optional<NodeStatus.Auth> OPEN =
      Optional.of(new NodeStatus.Auth(false, false, Optional.empty()));
  private static final Optional<NodeStatus.Auth> CLOSED =
      Optional.of(new NodeStatus.Auth(true, false, Optional.empty()));

  private LookupResult<RootPassword> password = new LookupResult.Value<>(PASSWORD);
  private Optional<String> failure = Optional.empty();

  private static Optional<NodeStatus.Auth> enabled(String version) {
    return Optional.of(new NodeStatus.Auth(true, true, Optional.of(version)));
  }

  private static LookupResult<NodeStatus> with(
      LookupResult<NodeStatus> node, Optional<NodeStatus.Auth> auth) {
    return new LookupResult.Value<>(Statuses.withAuth(node.asOptional().orElseThrow(), auth));
  }

  private Observation observe(Observation seen, Optional<NodeStatus.Auth> leader) {
    ObservedWorkload it = seen.workload();
    var nodes = new TreeMap<>(seen.nodes());
    nodes.replaceAll((ordinal, node) -> with(node, ordinal == 0 ? leader : Optional.empty()));
    var auth = new ObservedAuth(password, failure.isPresent(), failure);
    var workload =
        new ObservedWorkload(
            it.replicas(),
            it.budget(),
            it.notCreated(),
            it.versions(),
            it.wrong(),
            it.givenUp(),
            it.taken(),
            it.unlabelled(),
            it.former(),
            it.adminSecrets(),
            it.tls(),
            it.primary(),
            it.rollout(),
            Optional.of(auth));
    return new Observation(
        seen.recorded(),
        workload,
        seen.pods(),
        seen.claims(),
        nodes,
        with(seen.leader(), leader),
        List.of(),
        ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
  }

  private Action plan(Scene scene, Optional<NodeStatus.Auth> leader) {
    return Planner.plan(scene.desired(), observe(scene.observation(), leader), Scene.NOW);
  }

  private Action plan(StandbyScene scene, Optional<NodeStatus.Auth> leader) {
    return Planner.plan(scene.desired(), observe(scene.observation(), leader), Scene.NOW);
  }

  private static void assertHolds(Action action, HoldReason reason) {
    assertThat(action)
        .isInstanceOfSatisfying(Action.Hold.class, it -> assertThat(it.reason()).isEqualTo(reason));
  }

  @Test
  void thePasswordIsSetUntilTheLeaderVouchesForIt() {
    assertThat(plan(new Scene(), CLOSED)).isInstanceOf(Action.SetRootPassword.class);
    assertThat(plan(new Scene(), enabled("v1"))).isInstanceOf(Action.SetRootPassword.class);
    assertThat(plan(new Scene(), enabled("v2"))).isInstanceOf(Action.Settled.class);
  }

  @Test
  void anOpenClusterGetsItsPasswordBeforeAMemberRestarts() {
    assertThat(plan(new Scene().outdated(1), OPEN)).isInstanceOf(Action.SetRootPassword.class);
    password = new LookupResult.Unreachable<>("no Secret");
    assertHolds(plan(new Scene().outdated(1), OPEN), HoldReason.ROOT_PASSWORD_UNUSABLE);
  }

  @Test
  void aDeletedSecretLeavesTheClusterReady() {
    password = new LookupResult.Unreachable<>("no Secret");
    var scene = new Scene();
    var cluster = new RaftCluster();
    cluster.setSpec(Specs.replicas(3));
    cluster.getMetadata().setName("demo");
    cluster.getMetadata().setGeneration(1L);
    var inputs =
        new ReportInputs(
            cluster,
            scene.desired(),
            observe(scene.observation(), enabled("v2")),
            plan(scene, enabled("v2")),
            new Outcome.Pending(),
            new UUID(1, 1),
            Scene.NOW);
    assertThat(StatusReport.of(inputs).conditions())
        .map(it -> it.getType() + "=" + it.getStatus())
        .contains("Ready=True", "Degraded=True", "UpToDate=False")
        .doesNotContain("Stalled=True");
  }

  @Test
  void aFailingCallBlocksNoOtherWork() {
    failure = Optional.of("it says no");
    assertHolds(plan(new Scene(), enabled("v1")), HoldReason.AUTH_REFUSED);
    assertThat(plan(new Scene().outdated(1), enabled("v1"))).isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void aStandbyHasThePrimarysUsersUntilItIsPromoted() {
    StandbyScene standby = new StandbyScene().copying(StandbyStatus.Copying.FOLLOWING, 5);
    assertHolds(plan(standby, CLOSED), HoldReason.AUTH_REFUSED);
    assertThat(plan(standby, enabled("v1"))).isInstanceOf(Action.Settled.class);
    assertThat(plan(new StandbyScene().withoutReplicaOf().promoted(true, true), enabled("v1")))
        .isInstanceOf(Action.SetRootPassword.class);
  }
}
