package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;

import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raftcluster.operator.workload.ManagedObject;

class OldMembersTest {

  private static Scene withOldFollower(Scene scene) {
    return scene.ofLevel(2, NodeStatus.ACTIVE, FeatureLevel.LOWEST - 1);
  }

  private static void assertUpgradeNeeded(Scene scene) {
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.Hold.class, it -> assertThat(it.reason()).isEqualTo(HoldReason.UPGRADE_NEEDED));
  }

  @Test
  void nothingChangesWhileTheSpecNamesTheOldImage() {
    assertUpgradeNeeded(
        withOldFollower(new Scene().wanted(5).wrong(ManagedObject.STATEFUL_SET).outdated(1))
            .runsSpecImage(2));
  }

  @Test
  void anotherImageIsRolledOutBeforeTheVotersChange() {
    assertThat(withOldFollower(new Scene().wanted(5).wrong(ManagedObject.STATEFUL_SET)).plan())
        .isInstanceOf(Action.Apply.class);
    assertThat(withOldFollower(new Scene().wanted(5).outdated(2)).plan())
        .isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void anUpdateThatSkipsTheOldestSupportedReleaseIsReported() {
    assertUpgradeNeeded(
        withOldFollower(new Scene().outdated(0).outdated(2).notReady(1).lags(member(1)))
            .ofLevel(1, NodeStatus.ACTIVE, FeatureLevel.HIGHEST));
  }

  @Test
  void allMembersCanBeStopped() {
    assertThat(withOldFollower(new Scene().wanted(0)).runsSpecImage(2).plan())
        .isEqualTo(new Action.Scale(3, 0));
  }
}
