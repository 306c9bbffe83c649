package sys.storage.raftcluster.operator.edits;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.harness.kubernetes.json.Json;
import sys.storage.harness.kubernetes.json.Meta;
import sys.storage.raftcluster.operator.model.Broken;

/** What must hold after every step, judged by what the pods have really done. */
record BackupRules(BackupWorld world) {

  /** The hour of the schedule, and the hour that a backup may be late. */
  private static final Duration OLDEST_BACKUP = Duration.ofHours(2);

  /** The day between two drills, and the six hours that a drill may be late. */
  private static final Duration OLDEST_DRILL = Duration.ofHours(30);

  private static final Duration LONGEST_DELAY = Duration.ofSeconds(30);

  void check() {
    world.foreign.forEach((name, pod) ->
        require(
            world.store.find(BackupStore.PODS, name).equals(Optional.of(pod)),
            "NoForeignObjectIsChanged",
            name));
    requireEvidence("BackedUp", isRecent(world.kubelet.backups, OLDEST_BACKUP) && !isRefused());
    requireEvidence("BackupVerified", isRecent(world.kubelet.drills, OLDEST_DRILL));
    requireEvidence("LogArchived", isArchived());
    List<String> names =
        world.kubelet.backups.stream().map(BackupKubelet.CompletedRun::name).toList();
    require(Set.copyOf(names).size() == names.size(), "NoBackupIsTakenTwice", names.toString());
    List<ObjectNode> backups = world.store.all(BackupStore.BACKUPS);
    for (ObjectNode backup : backups) {
      boolean succeeded = Json.text(backup, "status", "phase").equals("Succeeded");
      String name = Meta.name(backup);
      require(
          succeeded == (names.contains(name) && !world.kubelet.late.contains(name)),
          "ResultsAreReported",
          backup.path("status").toString());
      require(
          !succeeded
              || world.hadOldRoles
              || world.has(BackupObstacle.OLD_ROLES)
              || backup.at("/metadata/annotations").has("storage.sys/result"),
          "ResultsAreRecorded",
          name);
    }
    List<ObjectNode> open =
        backups.stream()
            .filter(it -> Meta.labels(it).containsKey("storage.sys/scheduled"))
            .filter(it -> !Set.of("Succeeded", "Failed").contains(Json.text(it, "status", "phase")))
            .toList();
    require(
        open.size() <= 1, "BackupsDoNotPileUp", open.stream().map(Meta::name).toList().toString());
    require(
        !world.isHibernated() || open.stream().noneMatch(this::isFromThisStep),
        "NoBackupWhileHibernated",
        "one was created");
  }

  private boolean isFromThisStep(ObjectNode backup) {
    return Instant.parse(Json.text(backup, "metadata", "creationTimestamp")).equals(world.now());
  }

  List<String> untrue() {
    return Stream.of("BackedUp", "BackupVerified", "LogArchived")
        .filter(type -> !world.condition(type).startsWith("True"))
        .map(type -> type + " is " + world.condition(type))
        .toList();
  }

  private void requireEvidence(String type, boolean evidence) {
    require(
        evidence || !world.condition(type).startsWith("True"),
        type + "HasEvidence",
        world.condition(type));
  }

  private Stream<BackupKubelet.CompletedRun> ours(List<BackupKubelet.CompletedRun> runs) {
    return runs.stream().filter(it -> it.confirmed() && it.folder().equals(world.folder()));
  }

  private boolean isRecent(List<BackupKubelet.CompletedRun> runs, Duration oldest) {
    return ours(runs).anyMatch(it -> !it.at().plus(oldest).isBefore(world.now()));
  }

  /** Whether the pod of a backup was just refused, and no backup has succeeded since its order. */
  private boolean isRefused() {
    return world.store.all(BackupStore.BACKUPS).stream()
        .filter(it -> world.refused.contains("raft-backup-" + Meta.name(it)))
        .map(it -> Instant.parse(Json.text(it, "metadata", "creationTimestamp")))
        .anyMatch(ordered -> ours(world.kubelet.backups).allMatch(it -> it.at().isBefore(ordered)));
  }

  private boolean isArchived() {
    String store =
        "s3://%s/".formatted(world.cluster().at("/spec/backup/destination/s3/bucket").asText());
    return world
        .kubelet
        .archived
        .filter(it -> it.folder().equals(world.folder()) && it.store().equals(store))
        .filter(it -> !it.until().plus(LONGEST_DELAY).isBefore(world.now()))
        .isPresent();
  }

  private static void require(boolean holds, String rule, String text) {
    if (!holds) {
      throw new Broken(rule, text);
    }
  }
}
