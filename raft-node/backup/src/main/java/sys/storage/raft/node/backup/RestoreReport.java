package sys.storage.raft.node.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Optional;
import sys.storage.raft.node.snapshot.EtcdctlSnapshotFormat;

/**
 * The state that a restore has reached.
 *
 * @param backup the backup from which the restore has started
 * @param time when the last restored entry was written, or else when the backup was taken
 * @param warning present if the state may not be the one that was asked for
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record RestoreReport(String backup, long revision, String time, Optional<String> warning) {

  /** Returns the report for a backup that is restored without the archived log. */
  static RestoreReport of(Manifest backup) {
    return new RestoreReport(
        backup.name(),
        backup.revision(),
        backup.takenAt(),
        backup.confirmed()
            ? Optional.empty()
            : Optional.of(EtcdctlSnapshotFormat.unconfirmedWarning(backup.name())));
  }

  String text() {
    return "revision %d, as of %s".formatted(revision, time)
        + warning.map(text -> ". Warning: " + text).orElse("");
  }
}
