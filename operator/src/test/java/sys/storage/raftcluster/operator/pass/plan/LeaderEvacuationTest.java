package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.LEADER;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;

/** Leadership leaves a pod that may stop soon. */
class LeaderEvacuationTest {
  private static final Action TO_DEMO_2 =
      new Action.TransferLeader(LEADER, member(2), false, false);

  private enum Machine {
    WELL,
    CORDONED,
    NOT_READY
  }

  private static Action plan(Scene scene, Machine... byOrdinal) {
    var nodes = new HashMap<String, KubernetesNode>();
    var podNodes = new HashMap<String, String>();
    for (int i = 0; i < byOrdinal.length; i++) {
      String name = "node-" + i;
      nodes.put(
          name,
          new KubernetesNode(
              name,
              Optional.empty(),
              byOrdinal[i] != Machine.NOT_READY,
              Scene.NOW,
              byOrdinal[i] == Machine.CORDONED,
              true,
              ""));
      podNodes.put("demo-" + i, name);
    }
    Observation seen = scene.observation();
    return Planner.plan(
        scene.desired(),
        new Observation(
            seen.recorded(),
            seen.workload(),
            seen.pods(),
            seen.claims(),
            seen.nodes(),
            seen.leader(),
            List.of(),
            new ObservedTopology(Optional.empty(), nodes, podNodes, Map.of(), Map.of()),
            ObservedStorage.UNKNOWN),
        Scene.NOW);
  }

  @Test
  void leadershipLeavesACordonedOrUnreadyNodeForAHealthyOne() {
    assertThat(plan(new Scene(), Machine.CORDONED, Machine.NOT_READY, Machine.WELL))
        .isEqualTo(TO_DEMO_2);
    assertThat(plan(new Scene(), Machine.NOT_READY, Machine.CORDONED, Machine.WELL))
        .isEqualTo(TO_DEMO_2);
  }

  @Test
  void leadershipStaysIfNoCaughtUpVoterHasABetterPlace() {
    assertThat(plan(new Scene().lags(member(2)), Machine.CORDONED, Machine.CORDONED, Machine.WELL))
        .isEqualTo(new Action.Settled());
  }

  @Test
  void aHandoverBeforeARestartAvoidsACordonedNode() {
    assertThat(plan(new Scene().outdated(0), Machine.WELL, Machine.CORDONED, Machine.WELL))
        .isEqualTo(TO_DEMO_2);
  }

  @Test
  void leadershipDoesNotReturnToAPodThatIsDueToRestart() {
    assertThat(plan(new Scene().outdated(2), Machine.CORDONED, Machine.CORDONED, Machine.WELL))
        .isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void leadershipLeavesATerminatingPodEvenIfNodesCannotBeRead() {
    assertThat(new Scene().endingPod(0).endingPod(1).plan()).isEqualTo(TO_DEMO_2);
  }
}
