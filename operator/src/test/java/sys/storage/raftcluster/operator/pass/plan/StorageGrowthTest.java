package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.successor;

import org.junit.jupiter.api.Test;

/** Claims grow one by one, and nothing else waits for one that cannot. */
class StorageGrowthTest {

  private static final Action GROW_1 = new Action.GrowClaim("data-demo-1", "1", 1 << 30);

  @Test
  void claimsGrowOneByOne() {
    assertThat(new Scene().smallClaim(1).smallClaim(2).plan()).isEqualTo(GROW_1);
  }

  @Test
  void aLearnersClaimGrowsBeforeItCatchesUp() {
    var scene = new Scene().blank(1, successor(1)).notHeard(member(1)).learner(successor(1));
    assertThat(scene.lags(successor(1)).smallClaim(1).plan()).isEqualTo(GROW_1);
  }

  @Test
  void aClaimThatIsBeingDeletedDoesNotGrow() {
    assertThat(new Scene().smallClaim(1).claimTerminates(1).plan())
        .isNotInstanceOf(Action.GrowClaim.class);
  }

  /**
   * Two disks are surplus after a StatefulSet was scaled by hand: they go, and do not grow first.
   */
  @Test
  void onlyTheDisksOfMembersGrow() {
    assertThat(new Scene().running(3).running(4).statefulSetOf(5).smallClaim(4).plan())
        .isEqualTo(new Action.Scale(5, 3));
  }

  @Test
  void refusedGrowthIsRetriedWhenTheOperatorIsIdle() {
    assertThat(new Scene().smallClaim(1).growthWasRefused().plan()).isEqualTo(GROW_1);
    assertThat(new Scene().smallClaim(1).growthWasRefused().wanted(5).plan())
        .isEqualTo(new Action.Scale(3, 5));
    assertThat(new Scene().smallClaim(1).growthWasRefused().outdated(2).plan())
        .isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void aRestartThatWaitsDoesNotKeepAClaimFromGrowing() {
    assertThat(new Scene().smallClaim(1).growthWasRefused().outdated(1).notHeard(member(2)).plan())
        .isEqualTo(GROW_1);
  }
}
