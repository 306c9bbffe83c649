package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.pass.plan.Plans.holds;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.member;
import static sys.storage.raftcluster.operator.pass.plan.SceneObjects.successor;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/** Pods are restarted one by one, the leader last. */
class NewTemplateTest {

  @Test
  void restartsFollowersBeforeTheLeader() {
    assertThat(new Scene().outdated(0).outdated(1).outdated(2).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, delete -> assertThat(delete.pod()).isEqualTo("demo-1"));
  }

  @Test
  void makesTheLeaderHandOverBeforeItIsRestarted() {
    assertThat(new Scene().outdated(0).plan())
        .isInstanceOfSatisfying(
            Action.TransferLeader.class,
            transfer -> {
              assertThat(transfer.target()).isEqualTo(member(1));
              assertThat(transfer.partOfChange()).isFalse();
            });
  }

  @Test
  void restartsOnlyTheRemainingVotersBeforeAScaleInToTwo() {
    assertThat(new Scene().wanted(2).outdated(1).outdated(2).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, delete -> assertThat(delete.pod()).isEqualTo("demo-1"));
    holds(new Scene().wanted(2).outdated(2).noPod(1), HoldReason.WAITING_FOR_PODS);
  }

  @Test
  void aLeavingVoterThatIsDownDoesNotBlockTheScaleIn() {
    assertThat(new Scene().wanted(2).outdated(1).noPod(2).plan())
        .isEqualTo(new Scene().wanted(2).noPod(2).plan())
        .isNotInstanceOf(Action.Hold.class);
  }

  @Test
  void waitsWhileAnotherMemberIsUnhealthy() {
    holds(new Scene().outdated(1).notHeard(member(2)), HoldReason.RESTART_DEFERRED);
    holds(new Scene().outdated(1).lags(member(2)), HoldReason.RESTART_DEFERRED);
  }

  @Test
  void waitsForThePodThatWasDeletedBefore() {
    // The leader still counts demo-2: its process was there a moment ago.
    holds(new Scene().outdated(1).noPod(2), HoldReason.RESTART_DEFERRED);
  }

  @Test
  void waitsWhileAPodIsReadyForTheMomentOnly() {
    // A container that others have added is ready from each start to its end.
    holds(
        new Scene().outdated(2).pods(Readiness.READY, false, 1),
        HoldReason.RESTART_DEFERRED,
        "these pods are ready: demo-1");
  }

  @ParameterizedTest
  @EnumSource(
      value = Readiness.class,
      names = {"DOWN", "OVERDUE"})
  void replacesAPodThatHasNeverBeenReadyWhateverIsKnownOfIt(Readiness readiness) {
    var scene = new Scene().pods(readiness, true, 1).silentNode(1);
    assertThat(scene.leaderless().plan()).isInstanceOf(Action.DeletePod.class);
    assertThat(new Scene().notBootstrapped().pods(readiness, true, 1).silentNode(1).plan())
        .isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void keepsALaggingVoterThatTheQuorumNeeds() {
    var scene = new Scene().pods(Readiness.LOST, true, 1).lags(member(1));
    assertThat(scene.plan()).isInstanceOf(Action.DeletePod.class);
    holds(scene.notHeard(member(2)), HoldReason.RESTART_DEFERRED);
  }

  @Test
  void keepsALaggingVoterWhileTheLeaderStillCountsADeletedPod() {
    var scene = new Scene().pods(Readiness.LOST, true, 1).lags(member(1));
    holds(scene.endingPod(2), HoldReason.RESTART_DEFERRED);
    holds(scene.noPod(2), HoldReason.RESTART_DEFERRED);
  }

  @Test
  void keepsAPodThatHasNeverBeenReadyWhileTheQuorumNeedsItsVoter() {
    var scene = new Scene().pods(Readiness.OVERDUE, true, 1).heardOnlyByLeader(1);
    assertThat(scene.plan()).isInstanceOf(Action.DeletePod.class);
    holds(scene.notHeard(member(2)), HoldReason.RESTART_DEFERRED);
  }

  @Test
  void leavesAMemberTimeToStart() {
    // It may vote already: the next majority may need it.
    var scene = new Scene().pods(Readiness.STARTING, true, 1).silentNode(1);
    assertThat(scene.leaderless().plan()).isNotInstanceOf(Action.DeletePod.class);
    assertThat(new Scene().notBootstrapped().pods(Readiness.STARTING, true, 1).silentNode(1).plan())
        .isInstanceOf(Action.DeletePod.class);
  }

  @Test
  void leavesAPodThatHasServedToTheRoll() {
    // All three have been restarted once, and are too busy to answer the operator.
    var scene = new Scene().pods(Readiness.LOST, true, 0, 1, 2).leaderless();
    assertThat(scene.silentNode(0).silentNode(1).silentNode(2).plan())
        .isNotInstanceOf(Action.DeletePod.class);
  }

  @Test
  void replacesMembersThatHaveNeverFoundEachOther() {
    assertThat(new Scene().pods(Readiness.OVERDUE, true, 0, 1, 2).leaderless().plan())
        .isInstanceOf(Action.DeletePod.class);
    assertThat(new Scene().pods(Readiness.STARTING, true, 0, 1, 2).leaderless().plan())
        .isNotInstanceOf(Action.DeletePod.class);
  }

  @Test
  void restartsTheUnhealthyMemberItself() {
    assertThat(new Scene().outdated(2).silentNode(2).plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, delete -> assertThat(delete.pod()).isEqualTo("demo-2"));
  }

  @Test
  void leavesThePodThatKeepsAVotersDeletedClaimAlive() {
    // The other replacement is refused: nothing but the template asks for a restart.
    assertThat(new Scene().outdated(1).claimDeletedUnderPod(1).replaces("nobody").plan())
        .isNotInstanceOf(Action.DeletePod.class);
  }

  @Test
  void leavesItAlsoWhenItCannotRun() {
    var scene = new Scene().broken(1, true).claimDeletedUnderPod(1).replaces("nobody");
    assertThat(scene.plan()).isNotInstanceOf(Action.DeletePod.class);
    assertThat(scene.leaderless().plan()).isNotInstanceOf(Action.DeletePod.class);
  }

  @Test
  void aRestartNamesTheClaimThatItsPodComesBackTo() {
    keepsClaim(new Scene().outdated(1), Optional.of("data-demo-1"));
    keepsClaim(new Scene().broken(1, true), Optional.of("data-demo-1"));
    keepsClaim(
        new Scene().learner(successor(1)).broken(1, true).claimDeletedUnderPod(1),
        Optional.empty());
  }

  private static void keepsClaim(Scene scene, Optional<String> claim) {
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, delete -> assertThat(delete.keptClaim()).isEqualTo(claim));
  }

  @Test
  void replacesItWhenTheDiskIsThatOfTheVotersSuccessor() {
    var scene = new Scene().learner(successor(1)).broken(1, true).claimDeletedUnderPod(1);
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.DeletePod.class, delete -> assertThat(delete.pod()).isEqualTo("demo-1"));
    // A node may remember as a learner what votes by now.
    assertThat(scene.leaderless().plan()).isNotInstanceOf(Action.DeletePod.class);
  }
}
