package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.client.admin.StandbyStatus.Copying.FOLLOWING;
import static sys.storage.raft.client.admin.StandbyStatus.FENCED;
import static sys.storage.raft.client.admin.StandbyStatus.PROMOTING;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.model.Specs;
import sys.storage.harness.model.StoredResource;
import sys.storage.raft.client.admin.EtcdCheckResult;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.StandbyState;
import sys.storage.raftcluster.operator.pass.report.ClusterEvents;
import sys.storage.raftcluster.operator.pass.report.ReportInputs;
import sys.storage.raftcluster.operator.pass.report.StatusReport;

/** The status and the events of a cluster that changes its role. */
class StandbyReportTest {

  private final StoredResource resource = new StoredResource(Specs.replicas(3));
  private final List<String> events = new ArrayList<>();
  private Instant now = Scene.NOW;

  private RaftClusterStatus report(StandbyScene scene) {
    var it =
        new ReportInputs(
            resource.read(),
            scene.desired(),
            scene.observation(),
            scene.plan(),
            new Outcome.Pending(),
            new UUID(1, 1),
            now);
    RaftClusterStatus status = StatusReport.of(it);
    ClusterEvents.of(it, status)
        .forEach(notice -> events.add(notice.severity().text() + " " + notice.reason().text()));
    resource.report(status);
    return status;
  }

  /** Returns "STATUS REASON: MESSAGE", or an empty text if the condition is absent. */
  private String condition(String type, StandbyScene scene) {
    return report(scene).conditions().stream()
        .filter(it -> it.getType().equals(type))
        .map(it -> "%s %s: %s".formatted(it.getStatus(), it.getReason(), it.getMessage()))
        .findFirst()
        .orElse("");
  }

  private static StandbyScene following(long millis) {
    return new StandbyScene().copying(FOLLOWING, millis);
  }

  private static StandbyScene promoted(boolean lossless) {
    return new StandbyScene().promoted(lossless, lossless).withoutReplicaOf();
  }

  @Test
  void anOrdinaryClusterReportsNothingAboutStandbys() {
    RaftClusterStatus status = report(new StandbyScene().withoutReplicaOf());
    assertThat(status.standby()).isEqualTo(StandbyState.NONE);
    assertThat(status.conditions())
        .extracting(Condition::getType)
        .doesNotContain("Replicating", "Promoted", "Diverged");
  }

  @ParameterizedTest
  @CsvSource({
    "following, True Following", "loading, False Loading",
    "disconnected, False Disconnected", "refused, False Refused"
  })
  void replicatingQuotesTheLeader(String state, String verdict) {
    assertThat(condition("Replicating", new StandbyScene().copying(state, 5)))
        .isEqualTo(verdict + ": " + state + " 5");
  }

  @Test
  void followingWithAnOutdatedAccessIsNotReplicating() {
    assertThat(condition("Replicating", following(5).stores("v1", 0))).startsWith("False Starting");
  }

  @Test
  void aMissingSecretIsReported() {
    assertThat(condition("Replicating", following(5).withoutSecret()))
        .isEqualTo("False AccessUnusable: the Secret does not exist");
  }

  @Test
  void aDelayBelowOneSecondCountsAsNone() {
    assertThat(report(following(999)).standby())
        .isEqualTo(new StandbyState("standby", 2, 0, 0, now.toString(), 0, ""));
  }

  @Test
  void theDelayIsRefreshedEveryTenSeconds() {
    RaftClusterStatus first = report(following(1_000));
    now = now.plusSeconds(9);
    assertThat(report(following(10_000))).isEqualTo(first);
    now = now.plusSeconds(1);
    assertThat(report(following(11_000)).standby())
        .isEqualTo(new StandbyState("standby", 2, 11, 9, now.toString(), 0, ""));
  }

  @Test
  void anUnchangedDelayCausesNoWrite() {
    RaftClusterStatus first = report(following(5));
    now = now.plusSeconds(60);
    assertThat(report(following(5))).isEqualTo(first);
  }

  @Test
  void aLostConnectionIsReportedAtOnce() {
    report(following(5));
    assertThat(condition("Replicating", new StandbyScene().copying("disconnected", 5)))
        .startsWith("False Disconnected");
  }

  @Test
  void theDelayIsUnknownWithoutALeader() {
    report(following(5));
    assertThat(report(new StandbyScene(new Scene().leaderless())).standby())
        .isEqualTo(new StandbyState("standby", 2, -1, -1, now.toString(), 0, ""));
  }

  @Test
  void promotedIsFalseDuringThePromotion() {
    assertThat(condition("Promoted", new StandbyScene().role(PROMOTING).withoutReplicaOf()))
        .startsWith("False Promoting");
  }

  @Test
  void aPromotionThatGetsNoHandOverSaysHowToContinue() {
    StandbyScene scene =
        new StandbyScene().copying(StandbyStatus.Copying.DISCONNECTED, 0).role(PROMOTING);
    assertThat(condition("Promoted", scene.withoutReplicaOf()))
        .startsWith("False Promoting")
        .contains("waits for its primary to hand over", "promotion: forced");
  }

  @Test
  void aLosslessPromotionSaysThatNoWriteWasLost() {
    assertThat(condition("Promoted", promoted(true)))
        .startsWith("True Lossless")
        .contains("epoch 2", "etcd revision 51", "no write was lost", "is fenced");
  }

  @Test
  void aForcedPromotionSaysWhatIsMissing() {
    assertThat(condition("Promoted", promoted(false)))
        .startsWith("True Forced")
        .contains("etcd revision 51", "are missing", "not fenced yet");
  }

  @Test
  void promotedDisappearsAsSoonAsReplicaOfIsSetAgain() {
    report(promoted(true));
    assertThat(condition("Promoted", new StandbyScene().promoted(true, true))).isEmpty();
  }

  @Test
  void promotedIsNotConfirmedForANewGenerationWithoutALeader() {
    report(promoted(true));
    resource.specify(Specs.replicas(3));
    assertThat(report(new StandbyScene(new Scene().leaderless()).withoutReplicaOf()).conditions())
        .filteredOn(it -> it.getType().equals("Promoted"))
        .extracting(Condition::getObservedGeneration)
        .containsExactly(1L);
  }

  @ParameterizedTest
  @CsvSource({"Replicating, False", "Degraded, True"})
  void aFencedClusterSaysWhatToPatch(String type, String status) {
    assertThat(condition(type, new StandbyScene().role(FENCED).withoutReplicaOf()))
        .startsWith(status + " Fenced")
        .contains("refuses writes", "kubectl patch raftcluster demo -n default");
  }

  @Test
  void divergedSaysHowToFetchTheWrites() {
    assertThat(condition("Diverged", following(5).diverged(40, 44)))
        .startsWith("True WritesDiscarded")
        .contains("after etcd revision 41 up to 45", "pod/demo-0", "/admin/diverged");
  }

  @ParameterizedTest
  @CsvSource({
    "following, comparing, false, Switching: keep etcd running, Switching",
    "following, stopping-writes, true, Switching: keep etcd running, Switching",
    "following, awaiting-shutdown, true, AwaitingEtcdShutdown: stop etcd now, Switching",
    "disconnected, awaiting-shutdown, true, AwaitingEtcdShutdown: stop etcd now, Switching",
    "refused, awaiting-shutdown, true, SwitchBlocked: the switch has stopped, SwitchBlocked",
    "disconnected, comparing, false, SwitchBlocked: the switch has not stopped, SwitchBlocked"
  })
  void aSwitchSaysWhetherEtcdMayBeStopped(
      String state, String step, boolean writesStopped, String promoted, String upToDate) {
    StandbyScene scene =
        new StandbyScene().switching(state, step, writesStopped).withoutReplicaOf();
    assertThat(condition("Promoted", scene)).startsWith("False " + promoted);
    assertThat(condition("UpToDate", scene)).startsWith("False " + upToDate);
  }

  @Test
  void theRequestToStopEtcdIsOneEvent() {
    StandbyScene scene =
        new StandbyScene().switching(FOLLOWING, "awaiting-shutdown", true).withoutReplicaOf();
    report(scene);
    report(scene);
    assertThat(events).containsExactly("Normal AwaitingEtcdShutdown");
  }

  @Test
  void theRequestToStopEtcdIsWithdrawnWithoutALeader() {
    report(new StandbyScene().switching(FOLLOWING, "awaiting-shutdown", true).withoutReplicaOf());
    assertThat(condition("Promoted", new StandbyScene(new Scene().leaderless()).withoutReplicaOf()))
        .startsWith("False Switching");
  }

  @ParameterizedTest
  @CsvSource({"undoing, False UndoingSwitch, False", "none, True Following, True"})
  void anUndoLastsUntilEtcdHasItsWritesBack(String step, String replicating, String upToDate) {
    StandbyScene scene =
        new StandbyScene().switching(FOLLOWING, step, false).role(StandbyStatus.STANDBY);
    assertThat(condition("Replicating", scene)).startsWith(replicating);
    assertThat(condition("UpToDate", scene)).startsWith(upToDate);
  }

  @ParameterizedTest
  @CsvSource({"Replicating, False", "Degraded, True", "UpToDate, False"})
  void anUndoThatComesTooLateIsReported(String type, String status) {
    assertThat(condition(type, new StandbyScene().ofEtcd().allStore().promoted(true, true)))
        .startsWith(status + " CannotFollowEtcd");
  }

  @Test
  void eachChangeOfRoleIsOneEvent() {
    for (StandbyScene scene :
        List.of(
            following(5),
            promoted(false),
            new StandbyScene().role(FENCED).withoutReplicaOf(),
            following(5).diverged(40, 44),
            promoted(true).diverged(40, 44))) {
      report(scene);
      report(scene);
    }
    assertThat(events)
        .containsExactly(
            "Normal BecameStandby",
            "Warning Promoted",
            "Warning Fenced",
            "Normal BecameStandby",
            "Warning Diverged",
            "Normal Promoted");
  }

  @Test
  void aSwitchFromEtcdQuotesEtcdsRevision() {
    assertThat(condition("Promoted", new StandbyScene().switchedFromEtcd().withoutReplicaOf()))
        .contains("revision 51");
  }

  private static StandbyScene asking(String annotation, boolean received) {
    var asked = new StandbyStatus.Confirmation("shutdown-2", received);
    return new StandbyScene(new Scene().confirms(annotation))
        .switching(
            FOLLOWING,
            new StandbyStatus.EtcdSwitch(
                "awaiting-shutdown", true, Optional.empty(), Optional.of(asked)));
  }

  @Test
  void onlyTheCodeInTheStatusIsHandedToTheLeader() {
    StandbyScene outdated = asking("shutdown-1", false).withoutReplicaOf();
    assertThat(report(outdated).standby().confirmation()).isEqualTo("shutdown-2");
    assertThat(outdated.plan()).isInstanceOf(Action.Hold.class);
    assertThat(asking("shutdown-2", false).withoutReplicaOf().plan())
        .isInstanceOf(Action.Confirm.class);
    assertThat(asking("shutdown-2", true).withoutReplicaOf().plan())
        .isInstanceOf(Action.Hold.class);
  }

  @Test
  void aConfirmationDoesNotOvertakeAnUndo() {
    assertThat(asking("shutdown-2", false).plan()).isInstanceOf(Action.Follow.class);
    StandbyScene undone = asking("shutdown-2", false);
    assertThat(EtcdMove.confirmedCode(undone.desired(), undone.observation())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"warning, True CheckPassed", "risk, False CheckFailed", "blocker, False CheckFailed"})
  void switchableQuotesTheCheckWhileTheLeaderHasOne(String severity, String verdict) {
    var check =
        new EtcdCheckResult(
            "checked", List.of(new EtcdCheckResult.Finding(severity, "do this")), Optional.empty());
    var etcd = new StandbyStatus.EtcdSwitch("none", false, Optional.of(check), Optional.empty());
    assertThat(
            condition(
                "Switchable",
                new StandbyScene().switching(FOLLOWING, etcd).role(StandbyStatus.STANDBY)))
        .startsWith(verdict)
        .endsWith(severity + ": do this");
    assertThat(
            condition(
                "Switchable",
                new StandbyScene()
                    .switching("disconnected", "none", false)
                    .role(StandbyStatus.STANDBY)))
        .startsWith("False NotChecked");
  }

  @Test
  void aReplacedEtcdThatAnswersDegradesTheCluster() {
    assertThat(
            condition(
                "Degraded",
                new StandbyScene().findsEtcdAt("http://etcd-0:2379").withoutReplicaOf()))
        .startsWith("True FormerEtcdAnswers")
        .contains("etcd-0");
  }
}
