package sys.storage.raftcluster.operator.edits;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raftcluster.operator.edits.BackupStore.PODS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;

/** Backup, drill and archive pods that no kubelet attends to, with Kubernetes' default timers. */
class StrandedBackupPodsTest {
  private static final String ARCHIVE = "demo-archive";
  private static final String BACKUP = "raft-backup-first";
  private static final Duration MARKED_AFTER = Duration.ofSeconds(50);
  private static final Duration EVICTED_AFTER = Duration.ofMinutes(5);

  /** The longest time between two passes for the archive. */
  private static final Duration PASS = Duration.ofSeconds(11);

  private final BackupWorld world = new BackupWorld().reset();

  @BeforeEach
  void orderABackup() {
    world.order("first", false);
  }

  @ParameterizedTest
  @ValueSource(strings = {ARCHIVE, BACKUP, "demo-drill"})
  void theWorkOfADeadNodeContinuesWithinTwoMinutes(String pod) {
    loseNodeOf(pod);
    pass(Duration.ofMinutes(2).minus(MARKED_AFTER));
    assertThat(new BackupRules(world).untrue()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {ARCHIVE, BACKUP, "demo-drill"})
  void withoutTheRightToReadNodesTheWorkContinuesAfterTheEviction(String pod) {
    world.mayReadNodes = false;
    loseNodeOf(pod);
    world.step(EVICTED_AFTER);
    assertThat(world.unattended).contains(Meta.uid(pod(pod)));
    editMetadata(
        pod,
        it ->
            it.put("deletionTimestamp", world.now().plusSeconds(5).toString())
                .put("deletionGracePeriodSeconds", 5));
    pass(Duration.ofMinutes(1));
    assertThat(new BackupRules(world).untrue()).isEmpty();
  }

  @Test
  void theSuccessorOfABackupPodWritesOtherFiles() {
    loseNodeOf(BACKUP);
    pass(Duration.ofMinutes(1));
    assertThat(backup().at("/status/name").asText()).matches(".*/first-[0-9a-f]{8}");
  }

  @Test
  void aBackupPodStaysIfItsSuccessorCannotGetAnotherName() {
    world.obstacles.add(BackupObstacle.OLD_ROLES);
    loseNodeOf(BACKUP);
    pass(Duration.ofMinutes(1));
    assertThat(BackupWorld.condition(backup(), "Complete"))
        .startsWith("False PodStuck")
        .endsWith("cannot patch raftbackups");
  }

  @Test
  void aBackupThatFinishedBeforeItsNodeDiedIsNotTakenAgain() {
    loseNodeOf(BACKUP);
    world.kubelet.run(pod(BACKUP));
    world.step(Duration.ofMinutes(1));
    assertThat(backup().at("/status/name").asText()).endsWith("/first");
  }

  @Test
  void aFinalizerIsReported() {
    loseNodeOf(ARCHIVE);
    editMetadata(ARCHIVE, it -> it.putArray("finalizers").add("example.com/hold"));
    world.step(Duration.ofMinutes(1));
    // The API server has used the real clock.
    editMetadata(ARCHIVE, it -> it.put("deletionTimestamp", world.now().toString()));
    world.step(Duration.ofMinutes(2));
    assertThat(world.condition("LogArchived")).startsWith("False PodStuck").endsWith("finalizers");
  }

  @Test
  void aClaimWithoutAVolumeIsNamed() {
    world.store.create(
        "persistentvolumeclaims",
        BackupStore.yaml(
            "{metadata: {name: shared}, spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}"));
    warn("PersistentVolumeClaim", "shared", "", "ProvisioningFailed", "no such mode");
    world.store.edit(
        BackupStore.CLUSTERS,
        BackupWorld.DEMO,
        it ->
            it.withObject("/spec/backup")
                .set(
                    "destination", BackupStore.yaml("persistentVolumeClaim: {claimName: shared}")));
    neglect(ARCHIVE);
    pass(Duration.ofSeconds(30));
    assertThat(world.condition("LogArchived"))
        .isEqualTo(
            "False ArchiveFails: claim shared has no volume: no such mode; check that its storage class offers ReadWriteMany");
  }

  @Test
  void aVolumeThatIsAttachedElsewhereIsReported() {
    neglect(ARCHIVE);
    warn("Pod", ARCHIVE, Meta.uid(pod(ARCHIVE)), "FailedAttachVolume", "Multi-Attach error");
    pass(Duration.ofSeconds(30));
    assertThat(world.condition("LogArchived")).endsWith("FailedAttachVolume: Multi-Attach error");
  }

  private void warn(String kind, String name, String uid, String reason, String message) {
    world.store.create(
        "events",
        BackupStore.yaml(
            "{metadata: {name: e}, type: Warning, involvedObject: {kind: %s, name: %s, uid: '%s'}, reason: %s, message: %s}"
                .formatted(kind, name, uid, reason, message)));
  }

  /** Waits for the pod, and keeps the kubelet away from it. */
  private void neglect(String name) {
    for (int step = 0; step < 5 && world.store.find(PODS, name).isEmpty(); step++) {
      world.steps(1);
    }
    world.unattended.add(Meta.uid(pod(name)));
  }

  /** Returns when Kubernetes has marked the node. */
  private void loseNodeOf(String name) {
    neglect(name);
    world.store.edit(PODS, name, it -> Json.child(it, "spec").put("nodeName", "dead"));
    world.step(MARKED_AFTER);
    var api = world.store.api;
    api.store()
        .put(
            api.type("nodes").key("", "dead"),
            BackupStore.yaml(
                "{apiVersion: v1, kind: Node, metadata: {name: dead}, status: {conditions: [{type: Ready, status: Unknown, lastTransitionTime: '%s'}]}}"
                    .formatted(world.now())));
  }

  private void pass(Duration atMost) {
    for (long i = 0; i < atMost.dividedBy(PASS); i++) {
      world.step(PASS);
    }
  }

  private void editMetadata(String pod, Consumer<ObjectNode> change) {
    world.store.edit(PODS, pod, it -> change.accept(Json.child(it, "metadata")));
  }

  private ObjectNode pod(String name) {
    return world.store.find(PODS, name).orElseThrow();
  }

  private ObjectNode backup() {
    return world.store.find(BackupStore.BACKUPS, "first").orElseThrow();
  }
}
