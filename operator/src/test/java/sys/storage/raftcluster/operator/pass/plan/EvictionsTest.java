package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.budget;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** The disruption budget follows what Raft knows. */
class EvictionsTest {
  private static void limits(Scene scene, DisruptionBudget budget) {
    assertThat(scene.plan()).isEqualTo(new Action.LimitDisruption(budget));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 7, 8, 9})
  void exactlyTheSpareVotersMayBeEvictedWhicheverSilentPodsAreStillReady(int voters) {
    int spare = (voters - 1) / 2;
    for (int silent = 0; silent <= spare; silent++) {
      for (int unready = 0; unready <= silent; unready++) {
        Scene scene =
            new Scene()
                .wanted(voters)
                .statefulSetOf(voters)
                .voters(IntStream.range(0, voters).toArray());
        IntStream.range(0, voters).forEach(scene::running);
        IntStream.rangeClosed(1, silent).forEach(scene::silentNode);
        IntStream.rangeClosed(1, unready).forEach(scene::notReady);

        var limit = (Action.LimitDisruption) scene.maxUnavailable(voters).plan();

        assertThat(voters - unready - limit.budget().minAvailable())
            .as("%d silent, %d of them not ready", silent, unready)
            .isEqualTo(spare - silent);
      }
    }
  }

  @Test
  void theBudgetClosesBeforeAnyOtherStep() {
    limits(
        new Scene().maxUnavailable(1).silentNode(2).uncommitted().wrong(ManagedObject.STATEFUL_SET),
        budget(3, 0));
  }

  @Test
  void theBudgetClosesWhenTheLeaderItselfFallsSilent() {
    limits(new Scene().maxUnavailable(1).leaderless().silentNode(0), budget(3, 0));
  }

  @Test
  void theBudgetOpensWhenTheVoterIsBack() {
    limits(new Scene().maxUnavailable(0), budget(3, 1));
  }

  @Test
  void aVoterWhoseClaimWasDeletedCountsAsUnavailable() {
    limits(new Scene().maxUnavailable(1).claimDeletedUnderPod(2), budget(3, 0));
  }

  @Test
  void aLearnerAndAPendingPodDoNotCount() {
    limits(growing().maxUnavailable(1), budget(3, 1));
  }

  @Test
  void theBudgetOpensWhileALearnerCatchesUp() {
    limits(growing().lags(member(3)).budget(budget(3, 0)), budget(3, 1));
  }

  @Test
  void futureVotersAreProtectedBeforeTheJointConfiguration() {
    Scene ready = growing().running(4).learner(member(4)).shows(ReconfigStep.CATCH_UP);

    limits(ready.budget(budget(3, 1)), budget(5, 1));
    assertThat(ready.budget(budget(5, 1)).plan()).isInstanceOf(Action.EnterJoint.class);
  }

  private static Scene growing() {
    return new Scene().wanted(5).statefulSetOf(5).running(3).learner(member(3));
  }
}
