package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.PlacedScene.DELAY;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.successor;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.process.metrics.OperatorMetrics;
import sys.storage.raftcluster.operator.process.turns.Turns;

/** When the operator replaces a member without a request, and when it does not. */
class HealingTest {

  private static Scene silent() {
    return new Scene().notReady(2).silentNode(2);
  }

  private static PlacedScene apart(Scene scene) {
    return new PlacedScene(scene, 1, 2, 3);
  }

  private static PlacedScene crowded(Scene scene) {
    return new PlacedScene(scene, 1, 2, 4);
  }

  private static void replaces(PlacedScene scene, int ordinal) {
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.DeleteClaim.class, it -> assertThat(it.uid()).isEqualTo("claim-uid-" + ordinal));
  }

  private static void waits(PlacedScene scene, String condition, String... words) {
    assertThat(scene.plan()).isInstanceOfAny(Action.Settled.class, Action.Hold.class);
    assertThat(scene.condition(condition)).contains(words);
  }

  @Test
  void withoutHealingTheStatusNamesTheRemedy() {
    waits(
        apart(silent()).down(3, 10 * DELAY).withoutHealing(),
        "Degraded",
        "True MemberStranded",
        "replace-member=demo-2");
    waits(
        crowded(new Scene()).withoutHealing(), "FaultTolerant", "zone-1", "replace-member=demo-2");
  }

  @Test
  void aVolumeOnADeletedNodeIsGivenUpAtOnce() {
    replaces(apart(silent()).deleted(3).pending(2, 0), 2);
    replaces(apart(silent()).deleted(3).pending(2, 0).withoutHealing(), 2);
  }

  @Test
  void withoutASpareNodeADeletedNodeGetsThreeMinutesToRegisterAgain() {
    PlacedScene drainedLongAgo = apart(silent()).deleted(4).pending(2, 10 * DELAY);
    waits(drainedLongAgo.deleted(3, 179), "Degraded", "until 2026-01-01T00:00:01Z", "register");
    replaces(drainedLongAgo.deleted(3, 180), 2);
  }

  @Test
  void aHealthyVoterDoesNotMoveToAnUntriedPlatform() {
    waits(crowded(new Scene()).ofAnotherPlatform(3), "FaultTolerant", "better");
    replaces(crowded(new Scene()).ofAnotherPlatform(3).ofAnotherPlatform(2), 2);
  }

  @Test
  void localVolumesNeedNoHealing() {
    waits(apart(new Scene()).withoutHealing(), "Degraded", "False AsExpected");
  }

  @Test
  void noDiskIsGivenUpForAVolumeThatWorksElsewhere() {
    assertThat(crowded(new Scene()).onNetworkVolumes().withoutHealing().condition("FaultTolerant"))
        .contains("delete the pod demo-")
        .doesNotContain("replace-member", "claim");
    assertThat(
            apart(silent())
                .down(3, 10 * DELAY)
                .onNetworkVolumes()
                .withoutHealing()
                .condition("Degraded"))
        .contains("kubectl delete node node-3")
        .doesNotContain("replace-member", "claim");
  }

  @ParameterizedTest
  @CsvSource({"3, 2", "2, 1"})
  void theMetricCountsTheLostVolumesOfMembersEvenWithoutALeader(int replicas, int lost) {
    Observation seen = apart(silent().leaderless()).deleted(2).deleted(3).observation();
    var cluster = new RaftCluster();
    cluster.getMetadata().setName("demo");
    cluster.getMetadata().setNamespace("shop");
    cluster.setSpec(Specs.replicas(replicas));
    var metrics = new OperatorMetrics(new Turns(System::nanoTime), (_, _) -> true);
    metrics.recordVolumes(cluster, seen.claims().values(), seen.topology());
    assertThat(metrics.scrape())
        .contains("raftcluster_lost_volumes{namespace=\"shop\",raftcluster=\"demo\"} " + lost);
  }

  @Test
  void aLostNodeGetsTheHealingTimeToReturn() {
    waits(
        apart(silent()).down(3, DELAY - 1),
        "Degraded",
        "MemberStranded",
        "begins at 2026-01-01T00:00:01Z");
    replaces(apart(silent()).down(3, DELAY), 2);
  }

  @Test
  void aDrainedNodeGetsTheHealingTimeToReturn() {
    waits(apart(silent()).cordoned(3).pending(2, DELAY - 1), "Degraded", "MemberStranded");
    replaces(apart(silent()).cordoned(3).pending(2, DELAY), 2);
  }

  @Test
  void aDiskThatMayReturnIsKeptWithoutASpareNode() {
    waits(apart(silent()).down(3, DELAY).cordoned(4), "Degraded", "spare");
  }

  @Test
  void aMemberThatOutlivesItsKubeletIsKept() {
    waits(apart(new Scene()).down(3, DELAY), "Degraded", "False");
  }

  @Test
  void everyOtherVoterMustBeHealthy() {
    waits(apart(silent().lags(member(1))).deleted(3), "Degraded", "all other voters");
    waits(apart(silent().notReady(1)).deleted(3), "Degraded", "all other voters");
    waits(apart(silent()).deleted(3).down(2, 0), "Degraded", "all other voters");
  }

  @Test
  void theRateLimitDelaysTheDeletion() {
    waits(crowded(new Scene().lastStartSecondsAgo(5)), "FaultTolerant", "spec.reconfig");
  }

  @Test
  void retainStorageKeepsTheVolume() {
    assertThat(apart(silent().retainsStorage()).deleted(3).plan())
        .isInstanceOfSatisfying(
            Action.ReleaseVolume.class, it -> assertThat(it.volume()).isEqualTo("volume-2"));
  }

  @Test
  void aTerminatingPodOnALostNodeDoesNotStopTheReplacement() {
    replaces(apart(silent().endingPod(2)).down(3, DELAY), 2);
    assertThat(apart(silent().endingPod(2).claimTerminates(2)).down(3, DELAY).plan())
        .isInstanceOfSatisfying(
            Action.Annotate.class,
            it -> assertThat(it.reason().text()).isEqualTo("ReplacementBegins"));
  }

  @Test
  void theDeletedClaimOfALearnerIsFreedFromALostNode() {
    Scene scene =
        silent().learner(successor(2)).notHeard(successor(2)).endingPod(2).claimTerminates(2);
    assertThat(apart(scene).down(3, DELAY).plan()).isInstanceOf(Action.ForceDeletePod.class);
  }

  @Test
  void aVoterWhosePodAndClaimTerminateDoesNotCountTowardsTheMajority() {
    Scene scene =
        new Scene()
            .endingPod(1)
            .claimTerminates(1)
            .replaces("demo-2/" + member(2).incarnation() + "/claim-uid-2");
    assertThat(
            MemberReplacement.next(
                new Situation(
                    scene.desired(),
                    scene.observation(),
                    scene.observation().leader().asOptional().orElseThrow(),
                    Scene.NOW)))
        .containsInstanceOf(Action.Hold.class);
  }

  @Test
  void aRequestedReplacementDoesNotWaitForALostNode() {
    Scene scene =
        silent()
            .endingPod(2)
            .claimTerminates(2)
            .replaces("demo-2/" + member(2).incarnation() + "/claim-uid-2");
    assertThat(apart(scene).down(3, 0).withoutHealing().plan())
        .isInstanceOf(Action.ForceDeletePod.class);
  }

  @Test
  void aPendingPodWithoutAClaimIsRecreated() {
    assertThat(apart(silent().noClaim(2)).pending(2, 0).plan())
        .isEqualTo(
            new Action.DeletePod("demo-2", "pod-uid-2", Optional.empty(), "its claim is gone"));
  }

  @Test
  void aSuccessorThatLosesAnotherNodeIsReplacedToo() {
    Scene scene = silent().learner(successor(2)).notHeard(successor(2));
    replaces(apart(scene).deleted(3).recorded("demo-2@node-9 1 earlier"), 2);
  }

  @Test
  void aFollowerLeavesTheZoneOfAMajority() {
    replaces(crowded(new Scene()), 2);
    replaces(crowded(new Scene().ledBy(2)), 0);
  }

  @Test
  void aFollowerLeavesTheNodeOfAMajority() {
    replaces(new PlacedScene(new Scene(), 1, 1, 2).withoutZone(1, 2, 3, 4), 1);
  }

  @Test
  void aVoterMovesOnlyToABetterNodeThatHasStayedReady() {
    waits(crowded(new Scene()).deleted(3), "FaultTolerant", "better");
    waits(crowded(new Scene()).cordoned(3), "FaultTolerant", "better");
    waits(crowded(new Scene()).withoutZone(3), "FaultTolerant", "better");
    waits(crowded(new Scene()).ready(3, DELAY - 1), "FaultTolerant", "better");
  }

  @Test
  void noVoterMovesDuringADrain() {
    waits(crowded(new Scene()).cordoned(2), "FaultTolerant", "uncordoned");
  }

  @Test
  void aReplacementThatDidNotHelpIsNotRepeated() {
    waits(crowded(new Scene()).recorded("crowding 1 earlier"), "FaultTolerant", "did not help");
    waits(
        apart(silent()).deleted(3).recorded("demo-2@node-3 1 earlier"), "Degraded", "did not help");
  }

  @Test
  void aMoveThatHelpedIsFollowedByTheNext() {
    replaces(crowded(new Scene()).recorded("crowding 2 earlier"), 2);
  }

  @Test
  void aMalformedRecordIsOverwritten() {
    replaces(crowded(new Scene()).recorded("crowding 99999999999 earlier"), 2);
  }

  @Test
  void theRecordIsRemovedWhenNothingIsLeftToHeal() {
    assertThat(apart(new Scene()).recorded("crowding 1 earlier").plan())
        .isInstanceOfSatisfying(Action.Annotate.class, it -> assertThat(it.value()).isEmpty());
  }

  @Test
  void nothingIsHealedWithoutTheRightToReadNodes() {
    waits(apart(silent()).deleted(3).unreadable(), "FaultTolerant", "Unknown NodesUnreadable");
  }
}
