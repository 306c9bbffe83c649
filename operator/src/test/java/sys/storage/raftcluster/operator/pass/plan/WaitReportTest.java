package sys.storage.raftcluster.operator.pass.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.harness.model.Specs;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.MemberTlsSettings;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedAuth;
import sys.storage.raftcluster.operator.pass.observe.ObservedStorage;
import sys.storage.raftcluster.operator.pass.observe.ObservedTls;
import sys.storage.raftcluster.operator.pass.observe.ObservedTopology;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.pass.observe.PodProblem;
import sys.storage.raftcluster.operator.pass.observe.Readiness;
import sys.storage.raftcluster.operator.pass.observe.RootPassword;
import sys.storage.raftcluster.operator.pass.report.ClusterEvent;
import sys.storage.raftcluster.operator.pass.report.ClusterEvents;
import sys.storage.raftcluster.operator.pass.report.ReportInputs;
import sys.storage.raftcluster.operator.pass.report.StatusReport;
import sys.storage.raftcluster.operator.tls.MemberKeyMaterial;
import sys.storage.raftcluster.operator.tls.TlsStage;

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
      report(scene.desired(), scene.observation());
    }
  }

  private void report(DesiredState desired, Observation seen) {
    now = now.plusSeconds(60);
    Action action = Planner.plan(desired, seen, Scene.NOW);
    var inputs =
        new ReportInputs(cluster, desired, seen, action, new Outcome.Pending(), Scene.CLUSTER, now);
    RaftClusterStatus status = StatusReport.of(inputs);
    events.addAll(ClusterEvents.of(inputs, status));
    cluster.setStatus(status);
  }

  /** Copies a record with other values for the named components. */
  private static <T extends Record> T with(Class<T> type, T record, Map<String, ?> changes)
      throws ReflectiveOperationException {
    var types = new ArrayList<Class<?>>();
    var values = new ArrayList<Object>();
    for (var part : type.getRecordComponents()) {
      Object changed = changes.get(part.getName());
      types.add(part.getType());
      values.add(changed == null ? part.getAccessor().invoke(record) : changed);
    }
    return type.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
  }

  /** A settled cluster, with changes to its workload and to the status of each member. */
  private static Observation settled(Map<String, ?> workload, Map<String, ?> member)
      throws ReflectiveOperationException {
    Observation seen = new Scene().observation();
    var nodes = new TreeMap<>(seen.nodes());
    for (var node : nodes.entrySet()) {
      node.setValue(
          new LookupResult.Value<>(
              with(NodeStatus.class, node.getValue().asOptional().orElseThrow(), member)));
    }
    return new Observation(
        seen.recorded(),
        with(ObservedWorkload.class, seen.workload(), workload),
        seen.pods(),
        seen.claims(),
        nodes,
        new LookupResult.Value<>(
            with(NodeStatus.class, seen.leader().asOptional().orElseThrow(), member)),
        List.of(),
        ObservedTopology.UNKNOWN,
        ObservedStorage.UNKNOWN);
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
    report(
        single().outdated(0),
        single().leaderless().noPod(0),
        single().leaderless().silentNode(0).pods(Readiness.STARTING, false, 0));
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
  void aCrashingImageStallsButNeitherASlowStartNorTheRollback() {
    Scene loading = new Scene().crashed(1, Readiness.STARTING, false);
    report(loading, loading);
    assertThat(condition("Stalled")).startsWith("Unknown");
    report(new Scene().crashed(1, Readiness.DOWN, false), loading);
    assertThat(condition("Stalled")).startsWith("True").contains("exited with code 1");

    cluster.getMetadata().setGeneration(2L);
    Scene rollback = new Scene().crashed(1, Readiness.DOWN, true);
    report(rollback, rollback);
    assertThat(condition("Stalled")).startsWith("False");
  }

  @ParameterizedTest
  @CsvSource({", False", "v1, True Paused"})
  void aPauseStallsForANewPasswordButNotForANewLeader(String known, String stalled)
      throws ReflectiveOperationException {
    var auth =
        new ObservedAuth(
            new LookupResult.Value<>(new RootPassword("secret", "v2")), false, Optional.empty());
    Observation seen =
        settled(
            Map.of("auth", Optional.of(auth)),
            Map.of(
                "auth", Optional.of(new NodeStatus.Auth(true, true, Optional.ofNullable(known)))));
    DesiredState paused = with(DesiredState.class, new Scene().desired(), Map.of("paused", true));
    report(paused, seen);
    report(paused, seen);
    assertThat(condition("Stalled")).startsWith(stalled);
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, True Settled",
    "true, false, False DeliveringFiles",
    "false, true, False DeliveringFiles"
  })
  void theMembersMustHaveLoadedTheirTlsFiles(
      boolean sameCertificate, boolean asksClients, String expected)
      throws ReflectiveOperationException {
    cluster.setSpec(
        Specs.edited(
            Specs.replicas(3),
            Map.of(
                "tls",
                Map.of("secretName", "mine", "selfSigned", false, "clientCertificates", true))));
    var wanted = MemberKeyMaterial.selfSigned("demo", List.of("demo"), now);
    var used =
        sameCertificate ? wanted : MemberKeyMaterial.selfSigned("demo", List.of("demo"), now);
    ObservedTls tls =
        with(
            ObservedTls.class,
            ObservedTls.PLAIN,
            Map.of(
                "asked",
                true,
                "stage",
                TlsStage.REQUIRED,
                "template",
                TlsStage.Template.WITH_CERTIFICATE,
                "certified",
                Set.of("demo-0", "demo-1", "demo-2"),
                "access",
                new MemberTlsSettings(Map.of(), List.of(), Optional.of(wanted))));
    var loaded =
        new NodeStatus.Tls(
            "required",
            used.notAfter().toString(),
            Optional.of(TlsFiles.digest(used.texts(), asksClients)));
    report(new Scene().desired(), settled(Map.of("tls", tls), Map.of("tls", Optional.of(loaded))));
    assertThat(condition("UpToDate")).startsWith(expected);

    var earlierRelease = new NodeStatus.Tls(loaded.mode(), loaded.notAfter(), Optional.empty());
    report(
        new Scene().desired(),
        settled(Map.of("tls", tls), Map.of("tls", Optional.of(earlierRelease))));
    assertThat(condition("UpToDate")).startsWith("True");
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
        .allSatisfy(it ->
            assertThat(it)
                .contains("the volumes of demo-1, demo-2 are gone")
                .endsWith("-n shop demo storage.sys/force-new-cluster=demo-0/" + Scene.CLUSTER));
  }

  @ParameterizedTest
  @CsvSource({
    "2, True, Archiving, True Settled",
    "1, True, Archiving, False WaitingForBackups",
    "2, False, Starting, False WaitingForBackups",
    "2, False, ArchiveFails, False ArchiveFails"
  })
  void theArchiveMustWorkWithThisSpec(
      long generation, String holds, String reason, String expected) {
    cluster.setSpec(
        Specs.edited(
            Specs.replicas(3),
            Map.of(
                "backup",
                Map.of("archive", true, "destination", Map.of("s3", Map.of("bucket", "b"))))));
    cluster.getMetadata().setGeneration(2L);
    cluster.setStatus(
        RaftClusterStatus.EMPTY.withConditions(
            List.of(
                new Condition(now.toString(), "", 2L, "NoBackup", "False", "BackedUp"),
                new Condition(now.toString(), "", generation, reason, holds, "LogArchived"))));
    report(new Scene());
    assertThat(condition("UpToDate")).startsWith(expected);
  }

  @Test
  void anOutageStaysFailedThroughOtherReasonsAndAScaleOut() {
    report(new Scene(), new Scene().leaderless());
    assertThat(condition("Stalled")).startsWith("Unknown NoLeader");
    report(new Scene().leaderless().silentNode(1).broken(2, false));
    assertThat(List.of(condition("Stalled"), condition("Degraded")))
        .allSatisfy(it -> assertThat(it).startsWith("True QuorumLost").contains("ImagePullFailed"));
    cluster.getMetadata().setGeneration(2L);
    report(new Scene().leaderless().wanted(5));
    assertThat(condition("Stalled")).startsWith("True NoLeader");
    report(new Scene());
    assertThat(condition("UpToDate")).startsWith("True");
  }

  @Test
  void aPlannedRestartDoesNotHideThatTheOthersElectNoLeader() {
    Scene cut = away(Readiness.STARTING).leaderless();
    report(new Scene().outdated(1), cut, cut);
    assertThat(List.of(condition("Stalled"), condition("Degraded")))
        .allMatch(it -> it.startsWith("True NoLeader"));
  }

  @ParameterizedTest
  @CsvSource({"RestoreIgnored", "RestoreUnconfirmed"})
  void aRestoreIsInEffectOnlyOnceItIsConfirmedOrGivenUp(String reason)
      throws ReflectiveOperationException {
    DesiredState restoring =
        with(DesiredState.class, new Scene().desired(), Map.of("restores", true));
    report(restoring, new Scene().observation());
    assertThat(condition("Reconciling")).startsWith("True").contains("restoreFrom");
    cluster.setStatus(
        cluster
            .getStatus()
            .withConditions(
                List.of(new Condition(now.toString(), "why", 1L, reason, "False", "Restored"))));
    report(restoring, new Scene().observation());
    assertThat(condition("Stalled")).startsWith("True " + reason);
    report(new Scene());
    assertThat(condition("UpToDate")).startsWith("True");
  }

  @Test
  void healingIsNotInEffectWithoutTheRightToReadNodes() {
    assertThat(new PlacedScene(new Scene(), 1, 2, 3).unreadable().condition("UpToDate"))
        .contains("spec.healing has no effect");
  }

  @Test
  void anUnschedulablePodNamesTheVoterOnTheNodeOfItsVolume() throws ReflectiveOperationException {
    Scene scene =
        new Scene()
            .silentNode(1)
            .outdated(1, new PodProblem(PodProblem.Kind.UNSCHEDULABLE, "no node"));
    var volumes =
        Map.of(
            "claim-uid-0",
            new ObservedVolume("anywhere", Set.of("a", "b"), false, "", Optional.empty()),
            "claim-uid-1",
            new ObservedVolume("local", Set.of("a"), true, "a", Optional.empty()));
    var topology =
        new ObservedTopology(
            Optional.empty(),
            Map.of("a", new KubernetesNode("a", Optional.empty(), true, now, false, true, "")),
            Map.of("demo-0", "a"),
            Map.of(),
            volumes);
    report(
        scene.desired(),
        with(Observation.class, scene.observation(), Map.of("topology", topology)));
    assertThat(condition("Degraded")).contains("Delete the pod demo-0");
  }
}
