package sys.storage.raftcluster.operator.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;

/** Derives the condition {@code BackedUp} from the RaftBackups of a cluster. */
final class BackupEvidence {

  /** How long after its due time a scheduled backup must have succeeded, as in the alert. */
  private static final Duration OVERDUE_AFTER = Duration.ofHours(1);

  /** A backup may have trouble for this long, for example while its volume is attached. */
  private static final Duration STUCK_AFTER = Duration.ofMinutes(2);

  private BackupEvidence() {}

  static Finding of(
      RaftCluster cluster, BackupHistory history, Optional<Schedule> schedule, Instant now) {
    Optional<RaftBackup> good = history.good().stream().findFirst();
    // A backup without a file names no cluster ID. It counts if it is newer than the newest good
    // one, or else than the RaftCluster.
    Instant since =
        good.map(BackupHistory::timeOf)
            .orElseGet(() -> Instant.parse(cluster.getMetadata().getCreationTimestamp()));
    return history.all().stream()
        .filter(it -> !history.isElsewhere(it))
        .filter(it -> history.isOurs(it) || !BackupHistory.timeOf(it).isBefore(since))
        .takeWhile(it -> !good.equals(Optional.of(it)))
        .flatMap(it -> obstacle(it, history, now).stream())
        .findFirst()
        .or(() -> good.map(it -> byAge(cluster, it, schedule, now)))
        .orElseGet(() -> Finding.no(BackupReason.NO_BACKUP, "there is no backup yet"));
  }

  private static Optional<Finding> obstacle(RaftBackup backup, BackupHistory history, Instant now) {
    return BackupWrites.find(backup.progress().conditions(), RaftBackupReconciler.COMPLETE)
        .flatMap(complete ->
            reason(backup, complete.getReason(), history, now)
                .map(it ->
                    Finding.no(it, backup.getMetadata().getName() + ": " + complete.getMessage())));
  }

  private static Optional<BackupReason> reason(
      RaftBackup backup, String own, BackupHistory history, Instant now) {
    return switch (backup.progress().phase()) {
      case SUCCEEDED ->
          Optional.of(BackupReason.BACKUP_UNCONFIRMED).filter(_ -> history.isOurs(backup));
      case FAILED ->
          Optional.of(BackupReason.BACKUP_FAILED)
              .filter(_ -> !own.equals(BackupReason.NOT_TAKEN_AGAIN.text()));
      case PENDING -> Optional.empty();
      case RUNNING ->
          own.equals(BackupReason.TRYING_AGAIN.text())
              ? Optional.of(BackupReason.BACKUP_STUCK)
                  .filter(_ -> BackupHistory.timeOf(backup).plus(STUCK_AFTER).isBefore(now))
              : BackupReason.parse(own).filter(reason -> reason != BackupReason.RUNNING);
    };
  }

  private static Finding byAge(
      RaftCluster cluster, RaftBackup newest, Optional<Schedule> schedule, Instant now) {
    String text =
        "%s has etcd revision %d and completed at %s"
            .formatted(
                newest.getMetadata().getName(),
                newest.progress().etcdRevision(),
                newest.progress().completedAt());
    return schedule
        .flatMap(it -> it.next(BackupHistory.timeOf(newest)))
        .filter(due -> isOverdue(due, now))
        .map(due ->
            cluster.getSpec().replicas() == 0
                ? Finding.no(
                    BackupReason.HIBERNATED,
                    "no backups are taken while spec.replicas is 0; " + text)
                : Finding.no(
                    BackupReason.BACKUP_OVERDUE,
                    "no backup has succeeded since one was due at %s; %s".formatted(due, text)))
        .orElseGet(() -> Finding.yes(BackupReason.BACKED_UP, text));
  }

  private static boolean isOverdue(Instant due, Instant now) {
    return due.plus(OVERDUE_AFTER).isBefore(now);
  }
}
