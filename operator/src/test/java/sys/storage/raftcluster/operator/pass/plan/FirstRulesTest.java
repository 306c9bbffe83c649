package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.fiveToThree;
import static sys.storage.raftcluster.operator.pass.plan.Plans.holds;
import static sys.storage.raftcluster.operator.pass.plan.Scene.CLUSTER;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** What comes before any change of members. */
class FirstRulesTest {

  @Test
  void theServingLabelPrecedesARefusedGrowthAndTheNextRestart() {
    var label = new Action.LabelPod("demo-1", "1");
    assertThat(new Scene().mislabelled("demo-1").smallClaim(1).growthWasRefused().plan())
        .isEqualTo(label);
    assertThat(new Scene().mislabelled("demo-1").outdated(2).plan()).isEqualTo(label);
  }

  @Test
  void nothingIsToBeDoneForAHealthyCluster() {
    assertThat(new Scene().plan()).isEqualTo(new Action.Settled());
  }

  @Test
  void aPausedClusterIsLeftAlone() {
    holds(new Scene().paused().wanted(5).wrong(ManagedObject.STATEFUL_SET), HoldReason.PAUSED);
  }

  @Test
  void aMissingObjectIsAppliedWithTheNumbersThatAreInForce() {
    assertThat(fiveToThree().wrong(ManagedObject.STATEFUL_SET).plan())
        .isEqualTo(new Action.Apply(ManagedObject.STATEFUL_SET, 5, Plans.budget(5, 0)));
  }

  @Test
  void servicesComeBeforeTheStatefulSet() {
    assertThat(new Scene().wrong(ManagedObject.STATEFUL_SET, ManagedObject.PEER_SERVICE).plan())
        .isEqualTo(new Action.Apply(ManagedObject.PEER_SERVICE, 3, Plans.budget(3, 0)));
  }

  @Test
  void aMembersPodThatWasScaledAwayByHandComesBackWhateverTheRateLimit() {
    assertThat(new Scene().statefulSetOf(1).noPod(1).noPod(2).lastStartSecondsAgo(1).plan())
        .isEqualTo(new Action.Scale(1, 3));
  }

  @Test
  void aPodThatCannotRunIsReplacedByANewTemplateEvenWithoutALeader() {
    assertThat(new Scene().leaderless().broken(1, true).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, delete -> assertThat(delete.uid()).isEqualTo("pod-uid-1"));
  }

  @Test
  void aPodThatFailedOnceAndAnswersIsNotTakenAwayWithoutALeader() {
    holds(new Scene().leaderless().outdatedAndFailedBefore(1), HoldReason.NO_LEADER);
  }

  @Test
  void nothingOfAFormerResourceOfThisNameIsTakenOver() {
    holds(
        new Scene()
            .notBootstrapped()
            .leftOver("StatefulSet demo")
            .wrong(ManagedObject.STATEFUL_SET),
        HoldReason.FORMER_OBJECTS);
  }

  @Test
  void withoutALeaderNothingIsDecided() {
    holds(new Scene().leaderless().wanted(5), HoldReason.NO_LEADER);
    holds(new Scene().leaderless().wanted(1), HoldReason.NO_LEADER);
  }

  @Test
  void nodesOfAnotherClusterAreNotTouched() {
    holds(new Scene().recordedAs(new UUID(44, 0)), HoldReason.FOREIGN_DATA);
  }

  @Test
  void aLostIdentityIsReadBackFromTheNodes() {
    assertThat(new Scene().clusterIdNotRecorded().plan())
        .isEqualTo(new Action.RecordClusterId(Optional.of(CLUSTER)));
  }
}
