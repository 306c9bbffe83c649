package sys.storage.harness.simulation.runs.standby;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import sys.storage.harness.simulation.coverage.Rare;
import sys.storage.raft.backup.Manifest;
import sys.storage.raft.backup.PointInTimeState;
import sys.storage.raft.backup.RestoreReport;
import sys.storage.raft.backup.Retention;
import sys.storage.raft.backup.encryption.BackupKeys;
import sys.storage.raft.client.Json;

/** Checks backups, retention and restores. {@link StandbyRun} lists the invariants. */
final class BackupJudge {

  private final World world;
  private final Retention retention;
  private final Supplier<Cluster> cluster;

  /** Every backup that the destination has ever had. */
  private final List<Manifest> taken = new ArrayList<>();

  BackupJudge(World world, Retention retention, Supplier<Cluster> cluster) {
    this.world = world;
    this.retention = retention;
    this.cluster = cluster;
  }

  void stored(String name, byte[] content, BackupKeys keys) {
    world.require(
        !keys.encrypts()
            || content.length == 0
            || name.endsWith(".json")
            || BackupKeys.isEncrypted(content),
        "NothingFallsBackToPlainText",
        () -> name + " is not encrypted");
    world.require(
        world.secrets().stream()
            .allMatch(secret -> Bytes.indexOf(content, secret.bytes().toByteArray()) < 0),
        "BackupsHaveNoSecret",
        () -> name + " has the secret with which a cluster signs tokens");
    if (name.endsWith(".json") && !name.contains("-log/")) {
      try {
        taken.add(Json.read(content, Manifest.class));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** The backups of the current cluster, oldest first. */
  List<Manifest> backups() {
    return taken.stream()
        .filter(backup -> backup.clusterId().equals(cluster.get().id()))
        .sorted(
            Comparator.comparing(Manifest::taken)
                .thenComparing(backup -> backup.sequence().orElseThrow())
                .thenComparing(Manifest::name))
        .toList();
  }

  /**
   * @param acknowledged the commit index when the backup was requested
   */
  void backedUp(Manifest backup, long acknowledged, boolean mayBeUnconfirmed) {
    world.require(
        backup.index() >= acknowledged || (mayBeUnconfirmed && !backup.confirmed()),
        "BackupsHaveEarlierWrites",
        () ->
            "%s ends at entry %d, before %d"
                .formatted(backup.name(), backup.index(), acknowledged));
    if (!backup.confirmed()) {
      world.meet(Rare.BACKUP_WITHOUT_A_MAJORITY);
    }
  }

  /** The newest backups that the retention counts, as many as it must keep. */
  List<Manifest> promisedBackups() {
    boolean byArchiver = retention.series() == Retention.Series.BY_ARCHIVER;
    List<Manifest> counted =
        backups().stream()
            .filter(backup -> backup.scheduled() && backup.takenByArchiver() == byArchiver)
            .toList();
    return counted.subList(Math.max(0, counted.size() - retention.last()), counted.size());
  }

  void requireNothingUnfinished(Set<String> files, String folder) {
    List<String> left =
        files.stream()
            .filter(it -> it.startsWith(folder + "/"))
            .filter(it ->
                it.endsWith(".unfinished") || !files.contains(it.replace(".snapshot", ".json")))
            .toList();
    world.require(left.isEmpty(), "UnfinishedBackupsAreDeleted", left::toString);
  }

  void requireKept(boolean kept, String what) {
    world.require(kept, "RetentionKeepsItsPromise", () -> what + " is lost");
  }

  void restored(PointInTimeState past, Optional<Long> revision, Optional<Instant> time) {
    RestoreReport report = past.report();
    List<Moment> matches =
        cluster.get().moments().stream().filter(it -> it.hasStateOf(past.state())).toList();
    world.require(
        !matches.isEmpty() && report.revision() == past.state().revision(),
        "RestoredStatesExisted",
        () -> "the cluster never had the state of " + report);
    if (report.warning().isPresent()) {
      world.meet(Rare.RESTORE_ENDED_EARLY);
      return;
    }
    world.require(
        revision.stream().allMatch(wanted -> wanted == report.revision())
            && time.stream().allMatch(at -> matches.stream().anyMatch(it -> isStateAt(it, at))),
        "RestoresReachWhatWasAsked",
        () -> "%s has no warning, but is not the state at %s %s".formatted(report, revision, time));
    if (matches.stream().noneMatch(cluster.get().newestMoment()::includes)) {
      world.meet(Rare.RESTORE_OF_A_ROLLED_BACK_HISTORY);
    }
  }

  /**
   * A write that a rollback has discarded may be missing, because the archive may have lacked it.
   */
  private boolean isStateAt(Moment restored, Instant time) {
    return !restored.created().isAfter(time)
        && cluster.get().newestMoment().acknowledgedBefore(time).stream()
            .allMatch(restored::includes);
  }
}
