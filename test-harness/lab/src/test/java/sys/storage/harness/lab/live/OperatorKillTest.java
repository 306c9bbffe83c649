package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.harness.lab.demo.JointMoment;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raftcluster.api.JointState;
import sys.storage.raftcluster.api.ReconfigStep;

@Tag("cluster")
@Tag("crashes")
@Live
class OperatorKillTest {

  @Test
  void aChangeCompletesWhereverTheOperatorIsKilled(Laboratory laboratory, Clusters clusters)
      throws IOException {
    TestCluster test = clusters.create("resume", 3);
    clusters.afterwards(laboratory::startOperator);
    try (FollowingLoad _ = test.startLoad()) {
      test.awaitWrites(100);
      int replicas = 3;
      for (ReconfigStep step :
          new ReconfigStep[] {
            ReconfigStep.ADD_LEARNER,
            ReconfigStep.ENTER_JOINT,
            ReconfigStep.CATCH_UP,
            ReconfigStep.COMMIT_NEW,
            ReconfigStep.LEAVE_JOINT
          }) {
        // Learners are added on the way out only.
        if (replicas == 4 && (step == ReconfigStep.ADD_LEARNER || step == ReconfigStep.CATCH_UP)) {
          test.scale(3);
          replicas = 3;
        }
        replicas = replicas == 3 ? 4 : 3;
        assertThat(test.scaleWithFault(replicas, step, laboratory::killOperator))
            .as("killed in %s", step.text())
            .isTrue();
        laboratory.startOperator();
        test.awaitReady(replicas);
      }
    }
    assertThat(test.cluster().status().jointState()).isEqualTo(JointState.NONE);
    test.assertNothingLost();
  }

  /** As {@code make demo} does it: the phase lasts a moment, and the kill must come within it. */
  @Test
  void theKillFallsIntoTheJointPhase(Laboratory laboratory, Clusters clusters) throws IOException {
    TestCluster test = clusters.create("moment", 3);
    // After a failure, the cleanup and later tests still need the operator.
    clusters.afterwards(laboratory::startOperator);
    try (FollowingLoad _ = test.startLoad();
        var members =
            new Members(
                test.cluster(), laboratory.reach(), laboratory.processes(), Members.PATIENT)) {
      test.awaitWrites(50);
      try (var moment = new JointMoment(test.cluster(), members, immediateKill(laboratory))) {
        test.cluster().scale(5);
        test.awaitThat("the kill", moment::hasStruck);
      }
      // The standby operator would otherwise finish the change while slow writes are under way.
      laboratory.stopOperator();
      test.awaitWrites(200);
      assertThat(members.joint()).contains(true);
      laboratory.startOperator();
      test.awaitReady(5);
    }
    test.assertNothingLost();
  }

  /** Deleting the operator's pod takes longer than the joint phase lasts. */
  private static Runnable immediateKill(Laboratory laboratory) {
    return switch (laboratory.ground()) {
      case EMBEDDED -> laboratory::killOperator;
      case CURRENT ->
          Machine.assumed().prepareKill(new Operators(laboratory.kubernetes()).active());
    };
  }
}
