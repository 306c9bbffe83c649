package sys.storage.raftcluster.operator.pass.reason;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reasons that concern backups, their drills, the log archive and restores. */
public enum BackupReason implements Reason {
  BACKED_UP(
      "BackedUp",
      "`True`: the newest backup succeeded, and no scheduled one is overdue. The message"
          + " gives its revision and completion time.",
      ReportedIn.BACKED_UP),
  NO_BACKUP(
      "NoBackup",
      "This cluster ID has no confirmed backup yet.",
      ReportedIn.BACKED_UP,
      ReportedIn.BACKUP_VERIFIED),
  BACKUP_FAILED(
      "BackupFailed",
      "The newest backup failed. The message gives the cause.",
      ReportedIn.BACKED_UP),
  BACKUP_STUCK(
      "BackupStuck",
      "The newest backup began over two minutes ago, and its pod cannot start or has"
          + " failed. The message gives the cause. The pod keeps trying.",
      ReportedIn.BACKED_UP),
  BACKUP_UNCONFIRMED(
      "BackupUnconfirmed",
      "The newest backup is [unconfirmed](../operate/backup.md), and may lack acknowledged"
          + " writes.",
      ReportedIn.BACKED_UP),
  BACKUP_OVERDUE(
      "BackupOverdue",
      "By the schedule, a newer backup was due over an hour ago. Check `kubectl get"
          + " raftbackups`.",
      ReportedIn.BACKED_UP),
  HIBERNATED(
      "Hibernated",
      "`spec.replicas` is 0, so the backup waits until the cluster wakes.",
      ReportedIn.BACKED_UP,
      ReportedIn.COMPLETE),
  KUBERNETES_REFUSES(
      "KubernetesRefuses",
      "The API server refuses the scheduled RaftBackup. The message quotes the error.",
      ReportedIn.BACKED_UP),
  SCHEDULE_REFUSED(
      "ScheduleRefused",
      "`spec.backup.schedule` or `timeZone` is invalid. The message describes the expected"
          + " format.",
      ReportedIn.BACKED_UP),
  VERIFIED(
      "Verified",
      "`True`: the drill restored the backup. The message gives the backup's name and the"
          + " time.",
      ReportedIn.BACKUP_VERIFIED,
      ReportedIn.VERIFIED),
  NOT_TRIED("NotTried", "The first drill has not finished.", ReportedIn.BACKUP_VERIFIED),
  BACKUP_DAMAGED(
      "BackupDamaged",
      "The backup cannot be restored, and the message gives the cause. Take a new backup.",
      ReportedIn.BACKUP_VERIFIED,
      ReportedIn.VERIFIED,
      ReportedIn.EVENTS),
  DRILL_FAILED(
      "DrillFailed",
      "The drill could not determine whether the backup can be restored. The message gives"
          + " the cause. The operator retries in an hour.",
      ReportedIn.BACKUP_VERIFIED,
      ReportedIn.EVENTS),
  DRILL_OVERDUE(
      "DrillOverdue",
      "The next drill was due over six hours ago. The message says what it waits for.",
      ReportedIn.BACKUP_VERIFIED),
  DRILL_REFUSED(
      "DrillRefused",
      "`spec.backup.drill` is not a valid schedule. The message describes the expected"
          + " format.",
      ReportedIn.BACKUP_VERIFIED),
  BACKUP_VERIFIED(
      "BackupVerified",
      "A drill succeeded, and it was the first drill or the previous one had failed.",
      ReportedIn.EVENTS),
  ARCHIVING("Archiving", "The archive is at most 30 s behind.", ReportedIn.LOG_ARCHIVED),
  STARTING(
      "Starting",
      "The container has run for less than a minute, and has reported no progress yet.",
      ReportedIn.LOG_ARCHIVED),
  ARCHIVE_LAGS(
      "ArchiveLags",
      "The archive is more than 30 s behind, or no member that knows its progress answers."
          + " The message gives the last known progress.",
      ReportedIn.LOG_ARCHIVED),
  KEY_MISSING(
      "KeyMissing",
      "A key has left `key.txt`, although stored backups need it. The archive has begun anew with the present key, but earlier times cannot be restored.",
      ReportedIn.LOG_ARCHIVED),
  ARCHIVE_FAILS(
      "ArchiveFails",
      "The pod cannot start, read the log or write to the destination. The message gives"
          + " the cause, such as a claim without a volume.",
      ReportedIn.LOG_ARCHIVED),
  PODS_NOT_CREATED(
      "PodsNotCreated",
      "Kubernetes refuses the pod, typically because of a quota or an admission webhook."
          + " The message quotes the error, and the operator retries.",
      ReportedIn.BACKED_UP,
      ReportedIn.BACKUP_VERIFIED,
      ReportedIn.LOG_ARCHIVED,
      ReportedIn.COMPLETE),
  NAME_TAKEN(
      "NameTaken",
      "An unrelated object has the name of the pod, or of the scheduled RaftBackup. Delete"
          + " that object.",
      ReportedIn.BACKED_UP,
      ReportedIn.BACKUP_VERIFIED,
      ReportedIn.LOG_ARCHIVED,
      ReportedIn.COMPLETE),
  POD_STUCK(
      "PodStuck",
      "A finalizer holds the previous pod, or Kubernetes refuses to let the operator"
          + " replace it.",
      ReportedIn.BACKED_UP,
      ReportedIn.BACKUP_VERIFIED,
      ReportedIn.LOG_ARCHIVED,
      ReportedIn.COMPLETE),
  OPERATOR_FAILS(
      "OperatorFails",
      "The operator could not finish this part of its work, and continues with the others."
          + " The message quotes the error.",
      ReportedIn.BACKED_UP,
      ReportedIn.BACKUP_VERIFIED,
      ReportedIn.LOG_ARCHIVED),
  RESTORED(
      "Restored",
      "The cluster began with the state that `spec.restoreFrom` asked for. The message"
          + " gives the backup, the revision and the time. It also says if the archive reaches further, or if a file was not encrypted.",
      ReportedIn.RESTORED,
      ReportedIn.EVENTS),
  RESTORE_IGNORED(
      "RestoreIgnored",
      "The cluster has kept the data of the claims that the message names. [Restore again](../operate/gitops.md#restore-a-backup) without them, or remove `spec.restoreFrom`.",
      ReportedIn.RESTORED,
      ReportedIn.DEGRADED,
      ReportedIn.EVENTS),
  RESTORE_UNCONFIRMED(
      "RestoreUnconfirmed",
      "The cluster runs, but its state may not be the one that you asked for, for example because no majority had confirmed the backup. The message gives what was"
          + " reached. Check the data before you send clients to the cluster, and then remove `spec.restoreFrom`.",
      ReportedIn.DEGRADED,
      ReportedIn.RESTORED,
      ReportedIn.EVENTS),
  WHOLE(
      "Whole",
      "`True`: the backup is complete. The message also lists what retention could not"
          + " delete or read, and so does the warning event `RetentionIncomplete`.",
      ReportedIn.COMPLETE),
  UNCONFIRMED(
      "Unconfirmed",
      "`True`: the backup is complete but [unconfirmed](../operate/backup.md).",
      ReportedIn.COMPLETE),
  NO_CLUSTER(
      "NoCluster",
      "The backup waits for its RaftCluster. Check the name in its spec.",
      ReportedIn.COMPLETE),
  NO_DESTINATION(
      "NoDestination",
      "The backup waits for a destination. Set one in the RaftBackup or the RaftCluster.",
      ReportedIn.COMPLETE),
  RUNNING("Running", "The backup is in progress.", ReportedIn.COMPLETE),
  TRYING_AGAIN(
      "TryingAgain",
      "The backup is in progress after an error, which the message gives.",
      ReportedIn.COMPLETE),
  FAILED(
      "Failed",
      "The operator gave up on the backup's pod. Remove the cause that the message gives,"
          + " and create a new RaftBackup.",
      ReportedIn.COMPLETE),
  NOT_TAKEN_AGAIN(
      "NotTakenAgain",
      "A tool such as Velero restored the RaftBackup without its result. Create a new"
          + " RaftBackup if you want a backup now.",
      ReportedIn.COMPLETE),
  RETENTION_INCOMPLETE(
      "RetentionIncomplete",
      "A warning on a RaftBackup that lists what retention could not delete or read.",
      ReportedIn.EVENTS);

  @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable.
  private final Description description;

  BackupReason(String text, String meaning, ReportedIn... places) {
    description = new Description(text, meaning, List.of(places));
  }

  /** Reads a recorded reason; empty if this release does not know it. */
  public static Optional<BackupReason> parse(String text) {
    return Stream.of(values()).filter(reason -> reason.text().equals(text)).findFirst();
  }

  @Override
  public Description description() {
    return description;
  }
}
