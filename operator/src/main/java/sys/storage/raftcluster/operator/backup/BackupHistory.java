package sys.storage.raftcluster.operator.backup;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.workload.BackupPods;

/**
 * The RaftBackups that name a RaftCluster. Some may hold the data of another cluster ID: that of an
 * earlier RaftCluster of the same name, or of the original of a copy.
 *
 * @param folder where the backups of this cluster ID are, with a trailing slash
 * @param all newest first
 */
record BackupHistory(String folder, List<RaftBackup> all) {

  private static final int ID_LENGTH = 8;

  /** More names would not fit into the result of a backup pod. */
  private static final int MOST_CHECKED = 30;

  static BackupHistory of(RaftCluster cluster, Stream<RaftBackup> backups) {
    String name = cluster.getMetadata().getName();
    String id = ScheduledBackups.clusterId(cluster);
    return new BackupHistory(
        "%s-%s/".formatted(name, id.substring(0, Math.min(ID_LENGTH, id.length()))),
        backups
            .filter(it -> it.getSpec().cluster().equals(name))
            .sorted(
                Comparator.comparing(BackupHistory::timeOf)
                    .thenComparing(it -> it.getMetadata().getName())
                    .reversed())
            .toList());
  }

  /** When the backup succeeded, or else when it began. */
  static Instant timeOf(RaftBackup backup) {
    RaftBackupStatus status = backup.progress();
    return Instant.parse(
        Stream.of(status.completedAt(), status.startedAt())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(backup.getMetadata().getCreationTimestamp()));
  }

  /** Whether the backup has succeeded, and holds the data of this cluster ID. */
  boolean isOurs(RaftBackup backup) {
    return backup.progress().phase() == BackupPhase.SUCCEEDED
        && backup.progress().name().startsWith(folder);
  }

  /** The confirmed backups of this cluster ID, newest first. */
  List<RaftBackup> good() {
    return all.stream().filter(this::isOurs).filter(it -> !it.progress().unconfirmed()).toList();
  }

  Stream<RaftBackup> unfinished() {
    return all.stream().filter(it -> !it.progress().ended());
  }

  /** The name of the newest backup in this destination that has passed a drill. */
  Optional<String> newestVerified(DestinationSpec destination) {
    return in(destination)
        .filter(
            it ->
                BackupWrites.find(it.progress().conditions(), RestoreDrills.VERIFIED)
                    .filter(condition -> condition.getStatus().equals("True"))
                    .isPresent())
        .map(it -> it.progress().name())
        .findFirst();
  }

  /** The names of the scheduled backups in this destination whose files are most likely gone. */
  List<String> oldestScheduled(DestinationSpec destination) {
    return in(destination).filter(BackupPods::isScheduled).toList().reversed().stream()
        .limit(MOST_CHECKED)
        .map(it -> it.progress().name())
        .toList();
  }

  private Stream<RaftBackup> in(DestinationSpec destination) {
    return all.stream()
        .filter(this::isOurs)
        .filter(it -> it.progress().destination().isSamePlace(destination));
  }
}
