package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;

/**
 * A copy of a finished RaftBackup's status in an annotation. Velero and GitOps tools create objects
 * without their status, but with their annotations.
 *
 * @param name the name of the RaftBackup. A manifest that is copied under another name asks for a
 *     new backup
 */
record BackupRecord(String name, RaftBackupStatus status) {

  static final String ANNOTATION = "storage.sys/result";

  private static final String RESTORED_BY_VELERO = "velero.io/restore-name";
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** Returns the recorded status; empty if there is none, or if it was edited and is invalid. */
  static Optional<RaftBackupStatus> read(RaftBackup backup) {
    try {
      return Optional.ofNullable(backup.getMetadata().getAnnotations().get(ANNOTATION))
          .filter(text -> text.startsWith("{"))
          .map(text -> JSON.unmarshal(text, BackupRecord.class))
          .filter(it -> backup.getMetadata().getName().equals(it.name))
          .map(BackupRecord::status)
          .filter(RaftBackupStatus::ended)
          .filter(BackupRecord::hasValidTimes);
    } catch (KubernetesClientException | IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  private static boolean hasValidTimes(RaftBackupStatus status) {
    return Stream.of(status.startedAt(), status.completedAt())
        .filter(it -> !it.isEmpty())
        .map(Instant::parse)
        .allMatch(Instant.EPOCH::isBefore);
  }

  static String textFor(RaftBackup backup) {
    return JSON.asJson(new BackupRecord(backup.getMetadata().getName(), backup.progress()));
  }

  /** Whether the object is the copy of an older one, although it may have no record. */
  static boolean isRestored(RaftBackup backup) {
    return backup.getMetadata().getLabels().containsKey(RESTORED_BY_VELERO);
  }
}
