package sys.storage.raftcluster.operator.backup;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.BackupPhase;
import sys.storage.raftcluster.api.RaftBackup;
import sys.storage.raftcluster.api.RaftBackupStatus;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.report.SpecState;
import sys.storage.raftcluster.operator.pass.report.WaitConditions;

/** Tells tools whether a RaftBackup is in progress, has failed or is complete. */
final class BackupProgress {
  /**
   * How long an obstacle may last before the backup counts as stalled. The tool that created the
   * backup may be about to create or change its cluster.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private BackupProgress() {}

  /** Returns the status with the backup's generation and the {@link WaitConditions}. */
  static RaftBackupStatus addTo(RaftBackupStatus status, RaftBackup backup, Instant now) {
    long generation = backup.getMetadata().getGeneration();
    // A status that comes from the backup's record brings the times of its conditions along.
    List<Condition> before =
        Stream.concat(backup.progress().conditions().stream(), status.conditions().stream())
            .toList();
    return status.observed(
        generation,
        new WaitConditions(before, generation, now).addTo(status.conditions(), state(status)));
  }

  private static SpecState state(RaftBackupStatus status) {
    Optional<Condition> complete =
        BackupWrites.find(status.conditions(), RaftBackupReconciler.COMPLETE);
    BackupReason reason =
        complete
            .flatMap(it -> BackupReason.parse(it.getReason()))
            .orElse(
                status.phase() == BackupPhase.FAILED ? BackupReason.FAILED : BackupReason.WHOLE);
    String text = complete.map(Condition::getMessage).orElse("the backup has ended");
    return switch (status.phase()) {
      case PENDING -> new SpecState.Blocked(reason, text, PATIENCE, false);
      // A running backup has deadlines of its own, at which it fails.
      case RUNNING -> new SpecState.UnderWay(reason, text);
      case SUCCEEDED -> new SpecState.InEffect(reason, text);
      case FAILED -> new SpecState.Blocked(reason, text, Duration.ZERO, false);
    };
  }
}
