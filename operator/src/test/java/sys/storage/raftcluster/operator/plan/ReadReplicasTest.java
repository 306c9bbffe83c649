package sys.storage.raftcluster.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.plan.Plans.LEADER;
import static sys.storage.raftcluster.operator.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.plan.SceneObjects.members;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.ConfigurationView;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.observe.LookupResult;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedPod;
import sys.storage.raftcluster.operator.observe.ObservedReplica;
import sys.storage.raftcluster.operator.observe.Readiness;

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
            Optional.empty()),
        new Observation(
            seen.recorded(),
            seen.workload(),
            seen.pods(),
            seen.claims(),
            seen.nodes(),
            seen.leader(),
            List.of(replicas)),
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
}
