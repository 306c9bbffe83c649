package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.holds;
import static sys.storage.raftcluster.operator.pass.plan.Scene.CLUSTER;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.successor;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/** Clients never reach the members that a forced recovery has left behind. */
class FormerMembersTest {
  private static final UUID NEW = RecoveryRequest.newClusterId(CLUSTER, member(1).incarnation());
  private static final String BOUND =
      "demo-1/%s/%s/3.100/-".formatted(CLUSTER, member(1).incarnation());

  private static Scene recovered() {
    return new Scene().retainsStorage().voters(1).ledBy(1).inCluster(NEW).recordedAs(NEW);
  }

  private static void annotates(Scene scene, String annotation, String value) {
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.Annotate.class,
            it ->
                assertThat(Map.entry(it.annotation(), it.value().orElse("")))
                    .isEqualTo(Map.entry(annotation, value)));
  }

  @Test
  void theServiceSelectsOnlyTheSurvivorBeforeTheNewClusterExists() {
    Scene scene =
        new Scene().leaderless().silentNode(0).notReady(0).silentNode(2).notReady(2).forces(BOUND);

    annotates(scene, Annotations.FORMER_DISKS, "claim-uid-0,claim-uid-1,claim-uid-2");
    annotates(scene.formerDisks(0, 1, 2), Annotations.SERVING_MEMBER, "demo-1");
    assertThat(scene.servedBy(1).wrong(ManagedObject.CLIENT_SERVICE).plan())
        .isInstanceOf(Action.Apply.class);
  }

  @Test
  void thePodsAreLabelledBeforeTheNewClusterExists() {
    Scene scene =
        new Scene().leaderless().silentNode(0).notReady(0).silentNode(2).notReady(2).forces(BOUND);

    assertThat(scene.formerDisks(0, 1, 2).servedBy(1).plan())
        .isInstanceOf(Action.ForceNewCluster.class);
    assertThat(scene.withoutUsersLabels("demo-2").plan())
        .isInstanceOf(Action.ForceNewCluster.class);
    assertThat(scene.mislabelled("demo-2").plan()).isEqualTo(new Action.LabelPod("demo-2", "1"));
  }

  @Test
  void silentAndBlankDisksStayListed() {
    annotates(
        recovered().formerDisks(0, 1, 2).silentNode(0).blank(2, member(2)),
        Annotations.FORMER_DISKS,
        "claim-uid-0,claim-uid-2");
  }

  @Test
  void aFormerClaimWithoutAPodStaysExcludedAfterTheRequestIsRemoved() {
    holds(recovered().formerDisks(0, 2).servedBy(1).noPod(0).noPod(2), HoldReason.WAITING_FOR_PODS);
  }

  @Test
  void allMembersServeOnceTheFormerClaimsAreGone() {
    annotates(
        recovered().servedBy(1).blank(0, successor(0)).blank(2, successor(2)),
        Annotations.SERVING_MEMBER,
        "");
  }

  @Test
  void aRetainedClaimIsExcludedAgainBeforeAScaleOutGivesItAPod() {
    Scene scene = new Scene().retainsStorage().running(3).noPod(3).formerDisks(3);

    assertThat(scene.plan()).isEqualTo(new Action.Settled());
    annotates(scene.wanted(5), Annotations.SERVING_MEMBER, "demo-0");
  }

  @Test
  void clientsMoveToTheLeaderIfTheServingMemberFails() {
    annotates(
        new Scene().wanted(4).running(3).noPod(3).formerDisks(3).servedBy(1).silentNode(1),
        Annotations.SERVING_MEMBER,
        "demo-0");
  }

  @Test
  void membersThatAnEarlierOperatorLeftBehindAreRecognized() {
    annotates(recovered().ofAnotherCluster(2), Annotations.FORMER_DISKS, "claim-uid-0");
  }

  @Test
  void aFormerMemberIsFencedOnce() {
    Scene scene = recovered().formerDisks(0, 2).servedBy(1).ofLevel(0, NodeStatus.FENCED, 14);
    assertThat(scene.ofLevel(2, NodeStatus.ACTIVE, 14).plan())
        .isEqualTo(
            new Action.Fence(
                new Action.Addressee("demo-2", "10.0.0.2", CLUSTER, 10), member(2), NEW));
    holds(scene.ofLevel(2, NodeStatus.FENCED, 14), HoldReason.FOREIGN_DATA);
  }

  @Test
  void anOldMajorityThatReturnsDuringTheRecoveryDoesNotGetTheClientsBack() {
    Scene scene = new Scene().forces(BOUND).formerDisks(0, 1, 2).servedBy(1);

    holds(scene.silentNode(1), HoldReason.RECOVERY_REFUSED, "may have created the new cluster");
    assertThat(scene.wentOnAlone(1, NEW).plan())
        .isEqualTo(new Action.RecordClusterId(Optional.of(NEW)));
  }
}
