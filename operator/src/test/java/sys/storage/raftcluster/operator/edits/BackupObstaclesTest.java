package sys.storage.raftcluster.operator.edits;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.edits.BackupStore.BACKUPS;
import static sys.storage.raftcluster.operator.edits.BackupStore.PODS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raft.client.Member;
import sys.storage.raftcluster.operator.backup.RestorePodRunner;

/** One obstacle at a time, for a cluster whose backup conditions are all true. */
@Tag("long")
class BackupObstaclesTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final String NEXT = "demo-20200101-0100";

  private final BackupWorld world = new BackupWorld().reset();

  @BeforeEach
  void allIsWell() {
    world.order("first", false);
    world.steps(4);
    assertAllTrue();
  }

  private void assertAllTrue() {
    assertThat(new BackupRules(world).untrue()).isEmpty();
  }

  private ObjectNode pod(String name) {
    return world.store.find(PODS, name).orElseThrow();
  }

  private String complete(String backup) {
    return BackupWorld.condition(world.store.find(BACKUPS, backup).orElseThrow(), "Complete");
  }

  private void nextBackupIsDue(int steps) {
    world.step(HOUR);
    world.steps(steps);
  }

  @Test
  void aRefusedPodIsQuoted() {
    world.obstacles.add(BackupObstacle.FULL_QUOTA);
    world.store.remove(PODS, "demo-archive");
    nextBackupIsDue(1);
    assertThat(List.of(world.condition("LogArchived"), world.condition("BackedUp"), complete(NEXT)))
        .allSatisfy(
            it -> assertThat(it).startsWith("False PodsNotCreated").endsWith("exceeded quota: q"));
    assertThat(world.figures.values).containsEntry("demo LOG_ARCHIVED", 0L);
  }

  @Test
  void aScheduledBackupThatCouldNotStartIsTriedAgainBeforeTheNextIsDue() {
    world.obstacles.add(BackupObstacle.FULL_QUOTA);
    nextBackupIsDue(1);
    world.step(Duration.ofMinutes(11));
    assertThat(complete(NEXT)).startsWith("False Failed").contains("did not start");

    world.removeObstacles();
    world.step(Duration.ofMinutes(5));
    world.steps(4);

    assertThat(complete("demo-20200101-0125")).startsWith("True");
    assertThat(world.condition("BackedUp")).startsWith("True");
  }

  @ParameterizedTest
  @EnumSource(names = {"CPU_QUOTA", "LIMIT_RANGE", "SIDECARS", "OLD_ROLES"})
  void aProblemThatMembersTolerateStopsNoPod(BackupObstacle obstacle) {
    world.obstacles.add(obstacle);
    world.store.remove(PODS, "demo-archive");
    world.step(Duration.ofDays(1));
    world.steps(3);
    assertAllTrue();
    assertThat(world.kubelet.drills).hasSize(2);
  }

  @Test
  void aPartThatFailsStopsNoOther() {
    world.obstacles.add(BackupObstacle.UNDELETABLE_PODS);
    world.changeSecret("new");
    nextBackupIsDue(2);
    assertThat(world.condition("LogArchived"))
        .startsWith("False OperatorFails")
        .contains("the webhook keeps pods");
    assertThat(world.condition("BackedUp")).startsWith("True BackedUp: " + NEXT);
  }

  @Test
  void foreignPodsAreNamedAndLeftAlone() {
    world.runForeignPod("demo-archive", "");
    world.runForeignPod("demo-drill", "");
    world.step(Duration.ofDays(1));
    assertThat(List.of(world.condition("LogArchived"), world.condition("BackupVerified")))
        .allMatch(it -> it.startsWith("False NameTaken"));
    world.patch("backup: {archive: false, drill: never}");
    world.steps(2);
    assertThat(world.store.all(PODS)).containsAll(world.foreign.values());
    assertThat(world.condition("LogArchived") + world.condition("BackupVerified")).isEmpty();
  }

  @Test
  void aForeignPodWithTheDrillLabelBlocksNoDrill() {
    world.step(Duration.ofMinutes(23 * 60 + 50));
    world.runForeignPod("other", "storage.sys/drill: x");
    world.step(Duration.ofMinutes(11));
    world.steps(2);
    assertThat(world.kubelet.drills).hasSize(2);
  }

  @Test
  void theArchivePodFollowsTheSpec() {
    world.changeSecret("new");
    world.steps(3);
    assertThat(BackupKubelet.variable(pod("demo-archive"), "AWS_ACCESS_KEY_ID")).isEqualTo("new");
    assertAllTrue();
  }

  @Test
  void aStoreThatHangsIsReportedAfterHalfAMinute() {
    world.obstacles.add(BackupObstacle.HANGING_STORE);
    world.step(Duration.ofSeconds(31));
    assertThat(world.condition("LogArchived")).startsWith("False ArchiveLags");
  }

  @Test
  void aHealthyClusterCausesNoWrite() {
    long before = world.store.api.store().revision();
    world.steps(20);
    assertThat(world.store.api.store().revision()).isEqualTo(before);
  }

  @Test
  void aBackupThatCannotStartFailsAndNoneIsAddedMeanwhile() {
    world.obstacles.add(BackupObstacle.MISSING_SECRET);
    world.patch("backup: {schedule: '* * * * *'}");
    for (int minute = 0; minute < 6; minute++) {
      world.step(Duration.ofMinutes(1));
    }
    assertThat(world.store.all(BACKUPS)).hasSize(2);
    assertThat(world.condition("BackedUp")).startsWith("False BackupStuck").contains("not found");
    world.step(Duration.ofMinutes(7));
    assertThat(world.condition("BackedUp"))
        .startsWith("False BackupFailed")
        .contains("did not start within 10 minutes");
  }

  @Test
  void aNewClusterHasNoBackup() {
    world.recreateCluster(false);
    world.steps(3);
    assertThat(List.of(world.condition("BackedUp"), world.condition("BackupVerified")))
        .allMatch(it -> it.startsWith("False NoBackup"));
  }

  @Test
  void anAdoptedClusterOwnsItsArchivePod() {
    world.recreateCluster(true);
    world.steps(3);
    assertThat(Meta.isControlledBy(pod("demo-archive"), world.cluster())).isTrue();
  }

  @Test
  void aRaftBackupWithoutItsStatusKeepsItsFile() {
    world.steps(1);
    JsonNode before = world.store.find(BACKUPS, "first").orElseThrow().path("status");
    world.dropStatuses();
    world.steps(3);
    assertThat(world.store.find(BACKUPS, "first").orElseThrow().path("status")).isEqualTo(before);
    assertThat(world.kubelet.backups).hasSize(1);
    assertAllTrue();
  }

  @Test
  void aRaftBackupThatVeleroRestoredWithoutARecordIsNotTakenAgain() {
    world.store.create(
        BACKUPS,
        BackupStore.yaml(
            "{metadata: {name: old, labels: {velero.io/restore-name: r}}, spec: {cluster: demo}}"));
    world.steps(3);
    assertThat(complete("old")).startsWith("False NotTakenAgain");
    assertAllTrue();
  }

  @Test
  void aDrillOfAnEarlierReleaseStillCounts() {
    world.store.edit(
        BackupStore.CLUSTERS,
        "demo",
        it -> {
          ObjectNode annotations = Json.child(Json.child(it, "metadata"), "annotations");
          annotations.put(
              "storage.sys/last-drill",
              annotations.path("storage.sys/last-drill").asText().replaceAll("( first) .*", "$1"));
        });
    world.steps(1);
    assertAllTrue();
  }

  @Test
  void theSixthAttemptMaySucceed() {
    world.obstacles.add(BackupObstacle.SILENT_MEMBERS);
    world.order("late", false);
    world.steps(6);
    world.removeObstacles();
    world.steps(1);
    assertThat(complete("late")).startsWith("True");
  }

  @Test
  void aHibernatedClusterIsNotBackedUpUntilItWakes() {
    world.patch("replicas: 0");
    nextBackupIsDue(2);
    assertThat(world.store.all(BACKUPS)).hasSize(1);
    assertThat(world.store.all(PODS)).isEmpty();
    world.patch("replicas: 3");
    world.steps(3);
    assertThat(complete(NEXT)).startsWith("True");
  }

  @Test
  void anUnconfirmedBackupIsMarked() {
    world.obstacles.add(BackupObstacle.NO_QUORUM);
    world.order("last", true);
    world.steps(2);
    assertThat(
            world.store.find(BACKUPS, "last").orElseThrow().at("/status/unconfirmed").asBoolean())
        .isTrue();
    assertThat(world.condition("BackedUp")).startsWith("False BackupUnconfirmed");
  }

  @Test
  void retentionLearnsWhatToKeepAndTellsWhatItCouldNotDelete() {
    nextBackupIsDue(2);
    nextBackupIsDue(1);
    ObjectNode pod = pod("raft-backup-demo-20200101-0200");
    String expired = world.folder() + "/" + NEXT;
    assertThat(BackupKubelet.variable(pod, "RAFT_BACKUP_KEEP"))
        .isEqualTo(world.folder() + "/first");
    assertThat(BackupKubelet.variable(pod, "RAFT_BACKUP_CHECK")).isEqualTo(expired);
    world.kubelet.moreResult =
        ", \"deleted\": [\"%s\"], \"problems\": [\"x is locked\"]".formatted(expired);
    world.steps(1);
    assertThat(world.store.find(BACKUPS, NEXT)).isEmpty();
    assertThat(complete("demo-20200101-0200")).startsWith("True").endsWith("x is locked");
    assertThat(world.events)
        .extracting(event -> event.reason().text())
        .contains("RetentionIncomplete");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ", \"backup\": \"b\", \"revision\": 9, \"etcdRevision\": 10, \"time\": \"T\" | True Restored: restored b to etcd revision 10, the state of T",
        ", \"revision\": 9, \"etcdRevision\": 10, \"warning\": \"it ends early\" | False RestoreUnconfirmed: restored RaftBackup first to etcd revision 10; it ends early"
      })
  void aRestoreSaysWhatItHasReached(String result, String expected) {
    world.patch("restoreFrom: {backup: first, time: '2020-01-01T00:00:00Z'}");
    var member = new Member("demo-0", world.clusterId()).id();
    var runner = new RestorePodRunner(world.client, world::now);
    runner.work(world.typedCluster(), member, world.clusterId(), 1);
    world.stamp();
    world.steps(1);
    world.kubelet.exit(
        pod("demo-restore"), 0, "{\"clusterId\": \"%s\"%s}".formatted(world.clusterId(), result));
    // The main controller saw the member a moment earlier, when it was still blank.
    runner.work(world.typedCluster(), member, world.clusterId(), 2);
    world.steps(2);
    assertThat(world.condition("Restored")).startsWith(expected);
    assertThat(world.events).filteredOn(it -> it.reason().text().startsWith("Restore")).hasSize(1);
    assertThat(world.store.find(PODS, "demo-restore")).isEmpty();
  }

  @Test
  void aRestoreThatRetainedClaimsHavePreventedNamesThem() {
    String claims = "persistentvolumeclaims";
    world.store.create(
        claims,
        BackupStore.yaml(
            "{metadata: {name: data-demo-0, labels: {storage.sys/cluster: demo}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"));
    world.store.edit(
        claims,
        "data-demo-0",
        it -> it.withObjectProperty("metadata").put("creationTimestamp", "2019-01-01T00:00:00Z"));
    world.patch("restoreFrom: {backup: first}");
    world.steps(1);
    assertThat(world.condition("Restored"))
        .startsWith("False RestoreIgnored")
        .contains("data-demo-0");

    world.patch("restoreFrom: null");
    world.steps(1);
    assertThat(world.condition("Restored")).doesNotContain("False");
  }

  private String restoreWith(String restoreFrom) {
    world.patch("restoreFrom: " + restoreFrom);
    var member = new Member("demo-0", world.clusterId()).id();
    return new RestorePodRunner(world.client, world::now)
        .work(world.typedCluster(), member, world.clusterId(), 1)
        .orElseGet(() -> pod("demo-restore").at("/spec/containers/0/args").toString());
  }

  @Test
  void theFormerFieldForARevisionIsRefused() {
    assertThat(restoreWith("{backup: first, revision: 435}")).contains("etcdRevision: 436");
    assertThat(world.store.find(PODS, "demo-restore")).isEmpty();
  }

  private void backUpElsewhere() {
    world.store.create(
        BackupStore.BACKUPS,
        BackupStore.yaml(
            "{metadata: {name: other}, spec: {cluster: demo, destination: {s3: {bucket: elsewhere, credentialsSecret: %s}}}}"
                .formatted(world.validSecret)));
    world.steps(10);
    assertThat(
            world
                .store
                .find(BackupStore.BACKUPS, "other")
                .orElseThrow()
                .at("/status/phase")
                .asText())
        .isEqualTo("Succeeded");
  }

  @Test
  void aBackupElsewhereIsEncryptedAndDoesNotVouchForTheDestination() {
    world.patch("backup: {destination: {encryption: {keySecret: key}}}");
    backUpElsewhere();
    assertThat(
            world
                .store
                .find(BackupStore.BACKUPS, "other")
                .orElseThrow()
                .at("/status/destination/encryption/keySecret")
                .asText())
        .isEqualTo("key");
    assertThat(world.condition("BackedUp") + world.condition("BackupVerified"))
        .doesNotContain("other");
  }

  @Test
  void theLogIsSoughtWhereTheClusterArchivesIt() {
    backUpElsewhere();
    assertThat(restoreWith("{backup: other, etcdRevision: 436}"))
        .contains("--etcd-revision=436", "--backup=" + world.folder())
        .doesNotContain("elsewhere", "other");
  }

  @Test
  void theLogOfADeletedClusterIsSoughtBesideItsScheduledBackups() {
    nextBackupIsDue(4);
    backUpElsewhere();
    String folder = world.folder();
    world.store.edit(BACKUPS, "other", it -> it.withObjectProperty("spec").put("cluster", "gone"));
    assertThat(restoreWith("{backup: other, etcdRevision: 436}"))
        .contains("--store=s3://first", "--backup=" + folder)
        .doesNotContain("elsewhere");
  }

  @Test
  void anArchiveWithoutAScheduleIsBackedUpAndDrilled() {
    world.reset().patch("backup: {schedule: null}");
    world.steps(12);
    assertThat(world.store.all(BACKUPS)).hasSize(1);
    assertThat(List.of(world.condition("BackedUp"), world.condition("BackupVerified")))
        .allMatch(it -> it.startsWith("True"));
  }

  @Test
  void aDroppedKeyShowsInTheStatus() {
    world.missingKey = Optional.of("age1qqqqqqqq");
    world.steps(3);
    assertThat(world.condition("LogArchived"))
        .startsWith("False KeyMissing")
        .contains("age1qqqqqqqq");
    world.missingKey = Optional.empty();
  }

  @Test
  void toolsCanWaitForABackup() {
    assertThat(waitConditions("first")).containsExactly("UpToDate");
    world.obstacles.add(BackupObstacle.FULL_QUOTA);
    world.order("second", false);
    world.steps(2);
    assertThat(waitConditions("second")).containsExactly("Reconciling");
    world.step(Duration.ofDays(1));
    assertThat(waitConditions("second")).containsExactly("Stalled");
  }

  private Stream<String> waitConditions(String name) {
    ObjectNode backup = world.store.find(BACKUPS, name).orElseThrow();
    assertThat(backup.at("/status/observedGeneration").asLong()).isEqualTo(1);
    return Stream.of("UpToDate", "Reconciling", "Stalled")
        .filter(type -> BackupWorld.condition(backup, type).startsWith("True"));
  }
}
