package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.LEADER;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.members;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedReplica;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/** Members for reads come and go, and no voter waits for them. */
class ReadReplicasTest {

  private static MemberId replica(int ordinal) {
    return new MemberId("demo-read-" + ordinal, new UUID(7, ordinal));
  }

  private static ObservedPod pod(int ordinal) {
    return new ObservedPod(
        "demo-read-" + ordinal,
        ordinal,
        "read-uid-" + ordinal,
        Optional.of("10.0.1." + ordinal),
        Readiness.STEADY,
        false,
        false,
        Optional.empty());
  }

  private static ObservedReplica says(MemberId id, String state, Optional<UUID> cluster) {
    int ordinal = Wishes.NAMES.readOrdinal(id.name()).orElseThrow();
    return new ObservedReplica(
        pod(ordinal),
        new LookupResult.Value<>(
            SceneObjects.status(
                id,
                state,
                cluster,
                List.of(),
                "learner",
                ConfigurationView.of(1, true, Configuration.EMPTY))));
  }

  private static ObservedReplica blank(int ordinal) {
    return says(replica(ordinal), NodeStatus.BLANK, Optional.empty());
  }

  private static ObservedReplica following(int ordinal) {
    return says(replica(ordinal), NodeStatus.ACTIVE, Optional.of(Scene.CLUSTER));
  }

  private static Action plan(int wanted, Scene scene, ObservedReplica... replicas) {
    return plan(wanted, scene, ObservedTopology.UNKNOWN, replicas);
  }

  private static Action plan(
      int wanted, Scene scene, ObservedTopology topology, ObservedReplica... replicas) {
    DesiredState asked = scene.desired();
    Observation seen = scene.observation();
    return Planner.plan(
        new DesiredState(
            asked.names(),
            asked.replicas(),
            asked.safetyMode(),
            asked.maxParallel(),
            asked.startInterval(),
            asked.storageBytes(),
            asked.paused(),
            asked.retainStorage(),
            asked.restores(),
            asked.requests(),
            wanted,
            false,
            DesiredVolumes.ANY,
            Optional.empty(),
            asked.cooldown()),
        new Observation(
            seen.recorded(),
            seen.workload(),
            seen.pods(),
            seen.claims(),
            seen.nodes(),
            seen.leader(),
            List.of(replicas),
            topology,
            ObservedStorage.UNKNOWN),
        Scene.NOW);
  }

  @Test
  void aNodeWithoutDataFollowsTheLog() {
    assertThat(plan(2, new Scene(), blank(0), blank(1)))
        .isEqualTo(new Action.AddReadReplica(LEADER, replica(0)));
    assertThat(plan(2, new Scene().learner(replica(0)), following(0), blank(1)))
        .isEqualTo(new Action.AddReadReplica(LEADER, replica(1)));
  }

  @Test
  void aReplicaThatFollowsIsLeftAlone() {
    var both = new Scene().learner(replica(0)).learner(replica(1));
    assertThat(plan(2, both, following(0), following(1))).isEqualTo(new Action.Settled());
  }

  @Test
  void aReplicaThatLagsOrIsSilentChangesNothing() {
    var scene = new Scene().learner(replica(0)).lags(replica(0)).notHeard(replica(0));
    var silent = new ObservedReplica(pod(0), new LookupResult.Unreachable<>("connection refused"));
    assertThat(plan(1, scene, silent)).isEqualTo(new Action.Settled());
  }

  /** The times are in seconds before the present. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a ready node,                     true,  99, 999,   ,   , false",
    "a node that was just marked,      false, 14, 999,   ,   , false",
    "a lost node,                      false, 16, 999,   ,   , true",
    "a pod that tolerates a lost node, false, 99,  30,   ,   , false",
    "a pod that is stopping,           true,  99, 999, 14, 30, false",
    "a pod that stays terminating,     true,  99, 999, 16, 30, true",
    "a pod that a finalizer holds,     false, 99, 999, 60,  0, false"
  })
  void onlyAStrandedReplicaIsForceDeleted(
      String name,
      boolean ready,
      int since,
      int created,
      @Nullable Long deleted,
      @Nullable Long gracePeriod,
      boolean stranded) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(pod(0).name())
            .withUid(pod(0).uid())
            .withCreationTimestamp(Scene.NOW.minusSeconds(created).toString())
            .withDeletionTimestamp(
                deleted == null ? null : Scene.NOW.minusSeconds(deleted).toString())
            .withDeletionGracePeriodSeconds(gracePeriod)
            .endMetadata()
            .withNewSpec()
            .withNodeName("n")
            .endSpec()
            .build();
    var node =
        new KubernetesNode(
            "n", Optional.empty(), ready, Scene.NOW.minusSeconds(since), false, true, "");
    var topology =
        new ObservedTopology(
                Optional.empty(), Map.of("n", node), Map.of(pod(0).name(), "n"), Map.of(), Map.of())
            .withStranded(List.of(pod), Scene.NOW);

    assertThat(plan(1, new Scene().learner(replica(0)), topology, following(0)))
        .as(name)
        .isInstanceOf(stranded ? Action.ForceDeletePod.class : Action.Settled.class);
  }

  @Test
  void aReplicaNeverBecomesAVoter() {
    var growing =
        new Scene()
            .wanted(4)
            .statefulSetOf(4)
            .blank(3, member(3))
            .learner(member(3))
            .learner(replica(0))
            .shows(ReconfigStep.CATCH_UP);
    assertThat(plan(1, growing, following(0)))
        .isEqualTo(new Action.EnterJoint(LEADER, members(0, 1, 2, 3), false));
  }

  @Test
  void votersComeBeforeReplicas() {
    var growing = new Scene().wanted(4).statefulSetOf(4).blank(3, member(3));
    assertThat(plan(1, growing, blank(0)))
        .isEqualTo(new Action.AddLearner(LEADER, member(3), true));
  }

  @Test
  void replicasDoNotWaitForAVoterThatIsMissing() {
    var waiting = new Scene().wanted(4).statefulSetOf(4);
    assertThat(plan(1, waiting, blank(0))).isEqualTo(new Action.AddReadReplica(LEADER, replica(0)));
  }

  @Test
  void aReplicaThatIsNotAskedForLeaves() {
    var two = new Scene().learner(replica(0)).learner(replica(1));
    assertThat(plan(1, two, following(0), following(1)))
        .isEqualTo(new Action.RemoveLearner(LEADER, replica(1)));
    assertThat(plan(0, new Scene().learner(replica(0))))
        .isEqualTo(new Action.RemoveLearner(LEADER, replica(0)));
  }

  @Test
  void theNextDiskTakesThePlaceOfTheFormerOne() {
    var next = new MemberId("demo-read-0", new UUID(8, 0));
    var former = new Scene().learner(replica(0));
    assertThat(plan(1, former, says(next, NodeStatus.BLANK, Optional.empty())))
        .isEqualTo(new Action.RemoveLearner(LEADER, replica(0)));
    assertThat(plan(1, new Scene(), says(next, NodeStatus.BLANK, Optional.empty())))
        .isEqualTo(new Action.AddReadReplica(LEADER, next));
  }

  @Test
  void dataOfAnotherClusterGoWithTheirPod() {
    var foreign = says(replica(0), NodeStatus.ACTIVE, Optional.of(new UUID(43, 0)));
    assertThat(plan(1, new Scene(), foreign))
        .isInstanceOfSatisfying(
            Action.DeletePod.class,
            deletion -> {
              assertThat(deletion.pod()).isEqualTo("demo-read-0");
              assertThat(deletion.uid()).isEqualTo("read-uid-0");
              assertThat(deletion.keptClaim()).isEmpty();
            });
    var removed = says(replica(0), NodeStatus.REMOVED, Optional.of(Scene.CLUSTER));
    assertThat(plan(1, new Scene(), removed)).isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void aSilentReplicaOfAFormerClusterIsDeletedBeforeTheServicesSelectAllPodsAgain() {
    var silent = new ObservedReplica(pod(0), new LookupResult.Unreachable<>("no route"));

    assertThat(plan(1, new Scene().formerDisks("read-uid-0").servedBy(0), silent))
        .isInstanceOfSatisfying(
            Action.DeletePod.class, it -> assertThat(it.uid()).isEqualTo("read-uid-0"));
  }
}
