package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/** Tries each destructive action on demo-2, while the leader still counts a demo-1 that is away. */
class MajorityGuardTest {
  static Stream<Named<Scene>> absences() {
    return Stream.of(
        Named.of("terminating", new Scene().endingPod(1)),
        Named.of("recreated", new Scene().heardOnlyByLeader(1).pods(Readiness.DOWN, false, 1)),
        Named.of("recreated, and still shown as ready", new Scene().heardOnlyByLeader(1)),
        Named.of(
            "recreated, and without a leader yet", new Scene().pods(Readiness.STARTING, false, 1)),
        Named.of("in an election", new Scene().leaderless()));
  }

  private static List<Action> actions() {
    String pod = new Scene().observation().pods().lastEntry().getValue().uid();
    return List.of(
        new Action.DeletePod("demo-2", pod, Optional.empty(), ""),
        new Action.ForceDeletePod("demo-2", pod, ""),
        new Action.DeleteClaim("data-demo-2", "", ""),
        new Action.ReleaseVolume("data-demo-2", "", "", ""),
        new Action.Scale(3, 2));
  }

  private static Action check(Scene scene, Action action) {
    return MajorityGuard.check(scene.desired(), scene.observation(), Scene.NOW, action);
  }

  @ParameterizedTest
  @MethodSource("absences")
  void noActionTakesTheSecondOfThreeVoters(Scene scene) {
    assertThat(actions()).allMatch(it -> check(scene, it) instanceof Action.Hold);
  }

  @Test
  void aHealthyClusterSparesOneVoter() {
    assertThat(actions()).allMatch(it -> check(new Scene(), it).equals(it));
  }

  @Test
  void thePlannerHoldsAReplacementThatItsRuleWouldAllow() {
    Scene scene =
        new Scene()
            .replaces("demo-2/" + SceneObjects.member(2).incarnation() + "/claim-uid-2")
            .pods(Readiness.STARTING, false, 1);
    assertThat(scene.plan())
        .isInstanceOfSatisfying(
            Action.Hold.class, it -> assertThat(it.text()).contains("the majority needs demo-2"));
  }
}
