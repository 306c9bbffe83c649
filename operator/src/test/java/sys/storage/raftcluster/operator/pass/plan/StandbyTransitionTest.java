package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.client.admin.StandbyStatus.Copying.FOLLOWING;
import static sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch.AWAITING_SHUTDOWN;
import static sys.storage.raft.client.admin.StandbyStatus.FENCED;
import static sys.storage.raft.client.admin.StandbyStatus.PRIMARY;
import static sys.storage.raft.client.admin.StandbyStatus.PROMOTING;
import static sys.storage.raft.client.admin.StandbyStatus.STANDBY;
import static sys.storage.raftcluster.operator.pass.plan.Plans.LEADER;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.StandbyScene.ACCESS;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raftcluster.operator.workload.ManagedObject;

class StandbyTransitionTest {

  private static final Action.Addressee FIRST =
      new Action.Addressee("demo-0", "10.0.0.0", Scene.CLUSTER, 0);

  private static Action gives(int ordinal) {
    return new Action.SetPrimaryAccess(
        new Action.Addressee("demo-" + ordinal, "10.0.0." + ordinal, Scene.CLUSTER, 10),
        Optional.of(ACCESS));
  }

  private static void holds(StandbyScene scene, HoldReason reason) {
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.Hold.class, hold -> assertThat(hold.reason()).isEqualTo(reason));
  }

  private static StandbyScene notBootstrapped() {
    return new StandbyScene(new Scene().notBootstrapped());
  }

  private static StandbyScene growing() {
    return new StandbyScene(new Scene().wanted(4).statefulSetOf(4).blank(3, member(3)));
  }

  @Test
  void theLeaderGetsTheAccessFirst() {
    assertThat(new StandbyScene(new Scene().ledBy(2)).plan()).isEqualTo(gives(2));
  }

  @Test
  void anOutdatedAccessIsReplaced() {
    assertThat(new StandbyScene().copying(FOLLOWING, 5).stores("v1", 1).plan()).isEqualTo(gives(1));
  }

  @Test
  void aFutureVoterGetsTheAccessBeforeItJoins() {
    assertThat(growing().copying(FOLLOWING, 5).plan()).isEqualTo(gives(3));
  }

  @Test
  void aMemberOfAnotherClusterGetsNoAccess() {
    var scene = new Scene().wanted(4).statefulSetOf(4).ofAnotherCluster(3);
    assertThat(new StandbyScene(scene).copying(FOLLOWING, 5).plan())
        .isNotInstanceOf(Action.StandbyCall.class);
  }

  @Test
  void theLeaderOfAnotherClusterIsNotPromoted() {
    var scene = new StandbyScene(new Scene().recordedAs(new UUID(9, 9)));
    holds(scene.role(STANDBY).withoutReplicaOf(), HoldReason.FOREIGN_DATA);
  }

  @ParameterizedTest
  @ValueSource(strings = {PRIMARY, PROMOTING, FENCED})
  void everyOtherRoleFollows(String role) {
    assertThat(new StandbyScene().allStore().role(role).plan())
        .isEqualTo(new Action.Follow(LEADER, 4));
  }

  @Test
  void aStandbyThatFollowsIsSettled() {
    assertThat(new StandbyScene().copying(FOLLOWING, 5).plan()).isEqualTo(new Action.Settled());
  }

  @Test
  void aLeaderWithAnOutdatedAccessDoesNotFollow() {
    assertThat(new StandbyScene().allStore().stores("v1", 0).fails("demo-0", true).plan())
        .isEqualTo(new Action.Settled());
  }

  @Test
  void followWaitsForTheFeatureLevel() {
    holds(new StandbyScene().allStore().level(6, 14), HoldReason.WAITING_FOR_PRIMARY);
  }

  @Test
  void aMissingSecretDoesNotBlockScaling() {
    assertThat(growing().withoutSecret().plan()).isInstanceOf(Action.AddLearner.class);
  }

  @Test
  void aPostponedCallDoesNotBlockScaling() {
    assertThat(growing().copying(FOLLOWING, 5).fails("demo-3", true).plan())
        .isInstanceOf(Action.AddLearner.class);
  }

  @Test
  void aFailedCallIsRepeatedAfterItsPause() {
    assertThat(new StandbyScene().fails("demo-0", false).plan()).isEqualTo(gives(0));
  }

  @Test
  void theFirstMemberGetsTheAccessBeforeTheBootstrap() {
    assertThat(notBootstrapped().plan())
        .isEqualTo(new Action.SetPrimaryAccess(FIRST, Optional.of(ACCESS)));
  }

  @Test
  void theFirstMemberGetsTheAccessBeforeARestore() {
    assertThat(new StandbyScene(new Scene().notBootstrapped().restores()).plan())
        .isInstanceOf(Action.SetPrimaryAccess.class);
  }

  @Test
  void aFirstMemberWithTheAccessIsBootstrapped() {
    assertThat(notBootstrapped().stores(ACCESS.version(), 0).plan())
        .isInstanceOf(Action.Bootstrap.class);
  }

  @Test
  void aNewStandbyWaitsForItsSecret() {
    holds(notBootstrapped().withoutSecret(), HoldReason.ACCESS_UNUSABLE);
  }

  @Test
  void aNewStandbyWaitsWhileItsFirstMemberRejectsTheAccess() {
    holds(notBootstrapped().fails("demo-0", true), HoldReason.STANDBY_CALL_FAILS);
  }

  @Test
  void aFirstMemberLosesAnAccessThatIsNoLongerWanted() {
    assertThat(notBootstrapped().stores("v1", 0).withoutReplicaOf().plan())
        .isEqualTo(new Action.SetPrimaryAccess(FIRST, Optional.empty()));
  }

  @Test
  void aPromotionPrecedesOtherWork() {
    var scene = new Scene().wrong(ManagedObject.STATEFUL_SET).wanted(5);
    assertThat(new StandbyScene(scene).copying(FOLLOWING, 5).withoutReplicaOf().plan())
        .isEqualTo(new Action.Promote(LEADER, 4));
  }

  @Test
  void aPausedStandbyIsNotPromoted() {
    holds(
        new StandbyScene(new Scene().paused()).role(STANDBY).withoutReplicaOf(), HoldReason.PAUSED);
  }

  @Test
  void theAccessStaysDuringAPromotion() {
    holds(new StandbyScene().allStore().role(PROMOTING).withoutReplicaOf(), HoldReason.PROMOTING);
  }

  @Test
  void theAccessStaysWhileFencingIsPending() {
    assertThat(new StandbyScene().allStore().promoted(false, false).withoutReplicaOf().plan())
        .isEqualTo(new Action.Settled());
  }

  @Test
  void theAccessIsDeletedOnceTheFormerPrimaryIsFenced() {
    assertThat(new StandbyScene().allStore().promoted(false, true).withoutReplicaOf().plan())
        .isEqualTo(new Action.SetPrimaryAccess(LEADER, Optional.empty()));
  }

  @Test
  void aFencedClusterLosesItsAccess() {
    assertThat(new StandbyScene().allStore().role(FENCED).withoutReplicaOf().plan())
        .isEqualTo(new Action.SetPrimaryAccess(LEADER, Optional.empty()));
  }

  @Test
  void aFencedClusterIsNeverPromoted() {
    assertThat(new StandbyScene().role(FENCED).withoutReplicaOf().plan())
        .isEqualTo(new Action.Settled());
  }

  @Test
  void anEmptyClusterFollowsEtcdFromFeatureLevel12On() {
    StandbyScene scene = new StandbyScene().ofEtcd().allStore();
    holds(scene.level(11, 14), HoldReason.WAITING_FOR_PRIMARY);
    assertThat(scene.level(12, 14).plan()).isEqualTo(new Action.Follow(LEADER, 0));
  }

  @Test
  void aClusterWithDataDoesNotFollowEtcd() {
    assertThat(new StandbyScene().ofEtcd().atRevision(1).plan()).isEqualTo(new Action.Settled());
  }

  @Test
  void aSwitchIsUndoneBeforeTheAccessChanges() {
    assertThat(
            new StandbyScene()
                .switching(FOLLOWING, AWAITING_SHUTDOWN, true)
                .stores("v1", 0, 1, 2)
                .plan())
        .isEqualTo(new Action.Follow(LEADER, 4));
  }

  @Test
  void aSwitchIsUndoneWithoutTheSecret() {
    assertThat(
            new StandbyScene().switching(FOLLOWING, AWAITING_SHUTDOWN, true).withoutSecret().plan())
        .isEqualTo(new Action.Follow(LEADER, 4));
  }

  @Test
  void aClusterDoesNotHibernateDuringASwitch() {
    holds(
        new StandbyScene(new Scene().wanted(0))
            .switching(FOLLOWING, AWAITING_SHUTDOWN, true)
            .withoutReplicaOf(),
        HoldReason.HIBERNATION_REFUSED);
  }

  @Test
  void anOrdinaryClusterCausesNoCall() {
    assertThat(new StandbyScene().withoutReplicaOf().plan()).isEqualTo(new Action.Settled());
  }
}
