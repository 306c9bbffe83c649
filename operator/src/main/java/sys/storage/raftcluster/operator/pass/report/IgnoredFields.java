package sys.storage.raftcluster.operator.pass.report;

import java.util.Optional;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.reason.BackupReason;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.pass.reason.Reason;
import sys.storage.raftcluster.operator.pass.report.HealthDiagnosis.Trouble;

/** Finds the parts of a spec that have no effect, although the planner has nothing left to do. */
final class IgnoredFields {
  private IgnoredFields() {}

  /** Reports a cluster whose data may not be what {@code spec.restoreFrom} names. */
  static Optional<Trouble> restore(ReportInputs it) {
    return Conditions.find(it.before(), RaftClusterStatus.RESTORED)
        .filter(restored -> it.desired().restores() && restored.getStatus().equals("False"))
        .map(restored ->
            new Trouble(
                Reason.parse(restored.getReason()).orElse(BackupReason.RESTORE_UNCONFIRMED),
                restored.getMessage() + ". To accept the present data, remove spec.restoreFrom"));
  }

  static Optional<Trouble> setting(ReportInputs it) {
    return HealthDiagnosis.reverted(it)
        .or(() -> healing(it))
        .map(text -> new Trouble(HealthReason.FIELD_IGNORED, text));
  }

  private static Optional<String> healing(ReportInputs it) {
    if (it.desired().healAfter().isEmpty() || it.situation().isEmpty()) {
      return Optional.empty();
    }
    return it.desired().safetyMode() == SafetyMode.SAFE
        ? it.seen()
            .topology()
            .unreadable()
            .map(
                "spec.healing has no effect, because the operator cannot read Nodes and PersistentVolumes (%s): grant it that right, or remove the field"
                    ::formatted)
        : Optional.of("spec.healing has no effect in an unsafe mode: remove the field");
  }
}
