package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.holds;
import static sys.storage.raftcluster.operator.pass.plan.Scene.CLUSTER;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;

import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.SafetyMode;

/** One member goes on alone, on a person's explicit word, when a majority is really gone. */
class QuorumLossRecoveryTest {

  private static final String REQUEST = "demo-1/" + CLUSTER;
  private static final String BOUND =
      REQUEST + "/" + new UUID(0, 1) + "/3.100/claim-uid-0,claim-uid-2";
  private static final UUID NEW = RecoveryRequest.newClusterId(CLUSTER, member(1).incarnation());

  /** demo-1 alone is left of three. */
  private static Scene oneIsLeft() {
    return new Scene()
        .leaderless()
        .silentNode(0)
        .notReady(0)
        .silentNode(2)
        .notReady(2)
        .formerDisks(0, 1, 2)
        .servedBy(1);
  }

  private static Scene oneIsGone() {
    return new Scene().leaderless().silentNode(2).notReady(2);
  }

  /** demo-1 leads the new cluster, and the disks of the former one are still there. */
  private static Scene recovered() {
    return alone().formerDisks(0, 2).servedBy(1);
  }

  private static Scene alone() {
    return new Scene().voters(1).ledBy(1).inCluster(NEW).recordedAs(NEW);
  }

  /** The new cluster has three voters again. */
  private static Scene regrown() {
    return alone().voters(0, 1, 2).follows(NEW, 0, 2);
  }

  private static void annotates(Scene scene, Optional<String> value) {
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.Annotate.class,
            annotate -> {
              assertThat(annotate.annotation()).isEqualTo(Annotations.RECOVERY);
              assertThat(annotate.value()).isEqualTo(value);
            });
  }

  @Test
  void nothingHappensWithoutARequest() {
    holds(oneIsLeft(), HoldReason.NO_LEADER);
  }

  @Test
  void theOrderIsFirstBoundToTheDiskAndToTheClaimsThatAreGivenUpLater() {
    annotates(oneIsLeft().forces(REQUEST), Optional.of(BOUND));
  }

  @Test
  void thenTheMemberIsTold() {
    assertThat(oneIsLeft().forces(BOUND).plan())
        .isEqualTo(
            new Action.ForceNewCluster(
                new Action.Addressee("demo-1", "10.0.0.1", CLUSTER, 10),
                NEW,
                "demo-1, whose log ends at index 100 of term 3"));
  }

  @Test
  void itIsAwaitedWhileItStartsAgain() {
    holds(oneIsLeft().silentNode(1).notReady(1).forces(BOUND), HoldReason.NO_LEADER);
  }

  @Test
  void itsNewClusterIsRecorded() {
    assertThat(oneIsLeft().wentOnAlone(1, NEW).forces(BOUND).plan())
        .isEqualTo(new Action.RecordClusterId(Optional.of(NEW)));
  }

  @Test
  void theFormerClaimsAreGivenUpOnlyIfTheirVolumesStay() {
    holds(fenced().forces(BOUND), HoldReason.FOREIGN_DATA);
    assertThat(new PlacedScene(fenced().forces(BOUND), 1, 2, 3).plan())
        .isInstanceOfSatisfying(
            Action.ReleaseVolume.class, it -> assertThat(it.volume()).isEqualTo("volume-0"));
    assertThat(fenced().forces(BOUND).claimDeletedUnderPod(0).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, it -> assertThat(it.uid()).isEqualTo("pod-uid-0"));
    holds(oneIsLeft().recordedAs(NEW).wentOnAlone(1, NEW).forces(BOUND), HoldReason.NO_LEADER);
  }

  @Test
  void theRecoveryEndsWhenAllVotersAreBack() {
    holds(
        alone().noPod(0).noClaim(0).noPod(2).noClaim(2).forces(BOUND), HoldReason.WAITING_FOR_PODS);
    annotates(regrown().forces(BOUND.replace("claim-uid", "gone")), Optional.empty());
  }

  @Test
  void anOrderThatAFileBringsBackWasCarriedOut() {
    assertThat(regrown().forces(REQUEST).plan()).isInstanceOf(Action.Settled.class);
    holds(oneIsLeft().recordedAs(NEW).wentOnAlone(1, NEW).forces(REQUEST), HoldReason.NO_LEADER);
  }

  @Test
  void aClaimThatCameLaterIsNotTouched() {
    String former = REQUEST + "/" + new UUID(0, 1) + "/3.100/claim-uid-former";
    annotates(regrown().forces(former), Optional.empty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "demo-1",
        "demo-1/",
        "demo-1/00000000-0000-0000-0000-000000000000",
        "demo-7/00000000-0000-002a-0000-000000000000",
        "demo-0/00000000-0000-002a-0000-000000000000",
        "demo-1/00000000-0000-002a-0000-000000000000/all"
      })
  void nonsenseAndOtherClustersAndMembersThatAreGoneAreRefused(String request) {
    holds(oneIsLeft().forces(request), HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void itIsRefusedWhileThereIsALeader() {
    holds(new Scene().forces(REQUEST), HoldReason.RECOVERY_REFUSED);
    holds(new Scene().forces(BOUND), HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void itIsRefusedWhileAMajorityAnswers() {
    holds(oneIsGone().forces(BOUND), HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void whomOnlyTheOperatorCannotReachIsNotGone() {
    holds(
        new Scene().leaderless().silentNode(0).silentNode(2).forces(BOUND),
        HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void aReadyMemberKnowsALeaderEvenIfOthersAreGone() {
    // The others may have removed demo-1 unheard, and demo-0 may be all that the cluster needs.
    var five = oneIsLeft().voters(0, 1, 2, 3, 4).wanted(5).statefulSetOf(5);
    assertThat(five.forces(BOUND).plan()).isInstanceOf(Action.ForceNewCluster.class);
    holds(five.running(0).silentNode(0), HoldReason.RECOVERY_REFUSED);
    holds(oneIsLeft().silentNode(1).forces(BOUND), HoldReason.NO_LEADER);
  }

  @Test
  void anotherDiskOfThatNameIsRefused() {
    String other = REQUEST + "/" + new UUID(9, 9) + "/3.100/-";
    holds(oneIsLeft().forces(other), HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void anOrderThatWasTakenBackTooLateIsGivenAgain() {
    annotates(oneIsLeft().wentOnAlone(1, NEW).forces(REQUEST), Optional.of(BOUND));
  }

  @Test
  void aRecoveredMemberDoesNotCountForTheFormerCluster() {
    annotates(oneIsGone().wentOnAlone(1, NEW).forces(REQUEST), Optional.of(BOUND));
  }

  @Test
  void aSecondMemberDoesNotGoOnAloneBesideTheFirst() {
    holds(oneIsGone().wentOnAlone(1, NEW).forces("demo-0/" + CLUSTER), HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void retainedClaimsAreLeftToPeople() {
    annotates(
        oneIsLeft().retainsStorage().forces(REQUEST),
        Optional.of(REQUEST + "/" + new UUID(0, 1) + "/3.100/-"));
    holds(
        recovered().retainsStorage().forces(BOUND).silentNode(0).silentNode(2),
        HoldReason.FOREIGN_DATA,
        "delete the claims data-demo-0, data-demo-2");
  }

  @Test
  void thePodOfARetainedClaimIsDeletedOnceTheUserHasDeletedTheClaim() {
    assertThat(fenced().retainsStorage().forces(BOUND).claimDeletedUnderPod(2).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, it -> assertThat(it.uid()).isEqualTo("pod-uid-2"));
  }

  @Test
  void theFirstEventAsksTheUserToDeleteRetainedClaims() {
    assertThat(((Action.Annotate) oneIsLeft().retainsStorage().forces(REQUEST).plan()).text())
        .contains("delete the claims and pods of the other members yourself")
        .doesNotContain("remain", "are deleted");
  }

  @Test
  void anUnsafeModeIsNotRecovered() {
    holds(
        oneIsLeft().mode(SafetyMode.UNSAFE_NO_JOINT).forces(REQUEST), HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void twoMembersNeverFoundTheSameCluster() {
    assertThat(NEW)
        .isNotEqualTo(RecoveryRequest.newClusterId(CLUSTER, member(2).incarnation()))
        .isNotEqualTo(RecoveryRequest.newClusterId(new UUID(43, 0), member(1).incarnation()));
  }

  private static Scene fenced() {
    return recovered()
        .ofLevel(0, NodeStatus.FENCED, FeatureLevel.HIGHEST)
        .ofLevel(2, NodeStatus.FENCED, FeatureLevel.HIGHEST);
  }
}
