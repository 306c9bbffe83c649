package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.holds;
import static sys.storage.raftcluster.operator.pass.plan.Scene.CLUSTER;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;

/** A backup of another namespace was restored under a resource that has no status yet. */
class CopiesTest {

  private static final String REQUEST = "demo-1/" + CLUSTER;
  private static final String BOUND =
      REQUEST + "/" + new UUID(0, 1) + "/3.120/claim-uid-0,claim-uid-2";
  private static final UUID NEW = RecoveryRequest.newClusterId(CLUSTER, member(1).incarnation());

  private static Scene restored() {
    return withCopies().leaderless();
  }

  private static Scene withCopies() {
    return new Scene()
        .bootstrapNotRecorded()
        .clusterIdNotRecorded()
        .copy(0, 110)
        .copy(1, 120)
        .copy(2, 100);
  }

  @Test
  void itSaysWhatTheDisksAreAndHowTheyBecomeAClusterOfTheirOwn() {
    holds(restored(), HoldReason.COPIED_DATA);
    assertThat(restored().plan())
        .isInstanceOfSatisfying(
            Action.Hold.class,
            hold ->
                assertThat(hold.text())
                    .contains("Raft cluster " + CLUSTER + " in namespace default")
                    // That of the copy that holds most.
                    .endsWith(
                        "kubectl annotate -n staging raftcluster demo storage.sys/force-new-cluster="
                            + REQUEST));
  }

  /** The command deletes the other copies, and one that is still being restored may be newer. */
  @Test
  void theMessageWarnsOfCopiesThatWereNotCompared() {
    assertThat(restored().silentNode(1).silentNode(2).plan())
        .isInstanceOfSatisfying(
            Action.Hold.class,
            hold ->
                assertThat(hold.text())
                    .contains("No response yet from demo-1, demo-2")
                    .endsWith("force-new-cluster=demo-0/" + CLUSTER));
    assertThat(restored().plan())
        .isInstanceOfSatisfying(
            Action.Hold.class, hold -> assertThat(hold.text()).doesNotContain("No response"));
  }

  @Test
  void podsThatWereRestoredWordForWordAreReplacedAlthoughTheirNodesAnswer() {
    assertThat(restored().outdated(1).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, pod -> assertThat(pod.uid()).isEqualTo("pod-uid-1"));
  }

  /** Those of an earlier release do not know that they have copies. */
  @Test
  void soArePodsThatLookForTheirPeersInTheOtherNamespace() {
    Scene scene = new Scene().leaderless().bootstrapNotRecorded().clusterIdNotRecorded();
    var problem = new PodProblem(PodProblem.Kind.MADE_ELSEWHERE, "it was restored");
    assertThat(scene.outdated(2, problem).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, pod -> assertThat(pod.uid()).isEqualTo("pod-uid-2"));
  }

  @Test
  void theOrderIsBoundAndCarriedOutAsAfterALostMajority() {
    assertThat(restored().forces(REQUEST).plan())
        .isInstanceOfSatisfying(
            Action.Annotate.class,
            annotate -> {
              assertThat(annotate.annotation()).isEqualTo(Annotations.RECOVERY);
              assertThat(annotate.value()).contains(BOUND);
            });
    assertThat(restored().forces(BOUND).formerDisks(0, 1, 2).servedBy(1).plan())
        .isInstanceOfSatisfying(
            Action.ForceNewCluster.class, it -> assertThat(it.newClusterId()).isEqualTo(NEW));
    holds(restored().forces("demo-1/" + new UUID(9, 9)), HoldReason.RECOVERY_REFUSED);
  }

  @Test
  void aCopyOfAStandbyMustGiveUpTheOriginalsPrimaryFirst() {
    assertThat(List.of(restored(), restored().forces(REQUEST)))
        .allSatisfy(scene ->
            assertThat(new StandbyScene(scene).plan())
                .isInstanceOfSatisfying(
                    Action.Hold.class,
                    hold -> assertThat(hold.text()).contains("remove spec.replicaOf first")));
  }

  @Test
  void theClusterOfItsOwnIsRecordedAndTheOtherCopiesAreGivenUp() {
    Scene founded = withCopies().voters(1).ledBy(1).inCluster(NEW).forces(BOUND);
    assertThat(founded.plan()).isEqualTo(new Action.RecordClusterId(Optional.of(NEW)));
    assertThat(
            new PlacedScene(founded.recordedAs(NEW).formerDisks(0, 2).servedBy(1), 1, 2, 3).plan())
        .isInstanceOfSatisfying(
            Action.ReleaseVolume.class, claim -> assertThat(claim.uid()).isEqualTo("claim-uid-0"));
  }
}
