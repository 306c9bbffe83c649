package sys.storage.raft.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;

/**
 * The state that a restore has reached.
 *
 * @param backup the backup from which the restore has started
 * @param time when the last restored entry was written, or else when the backup was taken
 * @param warning present if the state may not be the one that was asked for
 * @param notes what the user should know although the state is the one that was asked for
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonIgnoreProperties(value = "etcdRevision", allowGetters = true)
public record RestoreReport(
    String backup, long revision, String time, Optional<String> warning, List<String> notes) {

  /** The number that etcdctl, changes and rewind print for this state. */
  @JsonProperty
  public long etcdRevision() {
    return EtcdRevisions.toEtcd(revision);
  }

  RestoreReport withNotes(List<String> given) {
    return new RestoreReport(backup, revision, time, warning, given);
  }

  /** Returns the report for a backup that is restored without the archived log. */
  static RestoreReport of(Manifest backup) {
    return new RestoreReport(
        backup.name(),
        backup.revision(),
        backup.takenAt(),
        backup.confirmed()
            ? Optional.empty()
            : Optional.of(EtcdctlSnapshotFormat.unconfirmedWarning(backup.name())),
        List.of());
  }

  String text() {
    return "etcd revision %d, as of %s".formatted(etcdRevision(), time)
        + notes.stream().map("; "::concat).collect(Collectors.joining())
        + warning.map(text -> ". Warning: " + text).orElse("");
  }
}
