package sys.storage.raftcluster.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.model.Specs;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.observe.Readiness;
import sys.storage.raftcluster.operator.report.ClusterEvent;
import sys.storage.raftcluster.operator.report.ClusterEvents;
import sys.storage.raftcluster.operator.report.ReportInputs;
import sys.storage.raftcluster.operator.report.StatusReport;

/** The status tells planned work from a fault, and a passing fault from one that needs a person. */
class WaitReportTest {
  private final RaftCluster cluster = new RaftCluster();
  private final List<ClusterEvent> events = new ArrayList<>();
  private Instant now = Scene.NOW;

  WaitReportTest() {
    cluster.setSpec(Specs.replicas(3));
    cluster.getMetadata().setName("demo");
    cluster.getMetadata().setNamespace("shop");
    cluster.getMetadata().setGeneration(1L);
  }

  /** Reports each scene a minute after the previous one. */
  private void report(Scene... scenes) {
    for (Scene scene : scenes) {
      now = now.plusSeconds(60);
      var inputs = new ReportInputs(cluster, scene.desired(), scene.observation(), scene.plan(), new Outcome.Pending(), Scene.CLUSTER, now);
      RaftClusterStatus status = StatusReport.of(inputs);
      events.addAll(ClusterEvents.of(inputs, status));
      cluster.setStatus(status);
    }
  }

  private String condition(String type) {
    return cluster.getStatus().conditions().stream()
        .filter(it -> it.getType().equals(type))
        .map(it -> "%s %s: %s".formatted(it.getStatus(), it.getReason(), it.getMessage()))
        .findFirst()
        .orElseThrow();
  }

  private static Scene away(Readiness readiness) {
    return new Scene().silentNode(1).pods(readiness, false, 1);
  }

  private static Scene single() {
    return new Scene().wanted(1).voters(0).statefulSetOf(1).noPod(1).noPod(2).noClaim(1).noClaim(2);
  }

  @Test
  void aPlannedRestartIsNoFaultUntilItIsOverdue() {
    report(new Scene().outdated(1), away(Readiness.DOWN), away(Readiness.STARTING));
    assertThat(condition("Progressing")).startsWith("True PlannedRestart").contains("demo-1");
    assertThat(events).isEmpty();
    report(away(Readiness.OVERDUE));
    assertThat(condition("Degraded")).startsWith("True MembersUnhealthy");
  }

  @Test
  void thePlannedRestartOfTheOnlyMemberIsNoLostQuorum() {
    report(single().outdated(0), single().leaderless().noPod(0), single().leaderless().silentNode(0).pods(Readiness.STARTING, false, 0));
    assertThat(condition("Ready")).startsWith("False PlannedRestart");
    assertThat(events).isEmpty();
  }

  @Test
  void anUnplannedOrSecondAbsenceIsAFault() {
    report(new Scene(), away(Readiness.STARTING));
    assertThat(condition("Degraded")).startsWith("True MembersUnhealthy");
    report(new Scene().outdated(1), away(Readiness.STARTING).silentNode(2).leaderless());
    assertThat(condition("Degraded")).startsWith("True QuorumLost");
  }

  @Test
  void eachGenerationGetsItsOwnTime() {
    Scene broken = new Scene().broken(1, false);
    report(broken, broken);
    assertThat(condition("Stalled")).startsWith("True ImagePullFailed");
    assertThat(condition("Reconciling")).startsWith("False");
    cluster.getMetadata().setGeneration(2L);
    report(broken);
    assertThat(condition("Stalled")).startsWith("Unknown");
    assertThat(condition("Reconciling")).startsWith("True");
  }

  @Test
  void lostVolumesAreNamedWithoutALeader() {
    Scene scene = new Scene().leaderless().broken(1, false).broken(2, false).claimLost(1);
    report(scene);
    assertThat(condition("Degraded")).contains("demo-1 is gone").doesNotContain("force-new");
    report(scene.claimLost(2), scene);
    assertThat(List.of(condition("Degraded"), condition("Ready")))
        .allSatisfy(it -> assertThat(it).contains("the volumes of demo-1, demo-2 are gone").endsWith("-n shop demo storage.sys/force-new-cluster=demo-0/" + Scene.CLUSTER));
  }

  @ParameterizedTest
  @CsvSource({
    "2, True, Archiving, True Settled",
    "1, True, Archiving, False WaitingForBackups",
    "2, False, Starting, False WaitingForBackups",
    "2, False, ArchiveFails, False ArchiveFails"
  })
  void theArchiveMustWorkWithThisSpec(long generation, String holds, String reason, String expected) {
    cluster.setSpec(Specs.edited(Specs.replicas(3), Map.of("backup", Map.of("archive", true, "destination", Map.of("s3", Map.of("bucket", "b"))))));
    cluster.getMetadata().setGeneration(2L);
    cluster.setStatus(
        RaftClusterStatus.EMPTY.withConditions(
            List.of(
                new Condition(now.toString(), "", 2L, "NoBackup", "False", "BackedUp"),
                new Condition(now.toString(), "", generation, reason, holds, "LogArchived"))));
    report(new Scene());
    assertThat(condition("UpToDate")).startsWith(expected);
  }
}
