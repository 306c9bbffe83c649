package sys.storage.raftcluster.operator.report;

import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raftcluster.api.DestinationSpec;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.reason.BackupReason;
import sys.storage.raftcluster.operator.reason.HealthReason;
import sys.storage.raftcluster.operator.reason.Reason;
import sys.storage.raftcluster.operator.report.HealthDiagnosis.Trouble;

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
    RaftClusterSpec spec = it.cluster().getSpec();
    DestinationSpec destination = spec.backup().destination();
    return HealthDiagnosis.reverted(it)
        .or(() -> healing(it))
        .or(() ->
            unknownToMember(
                it,
                "historyRetention",
                !spec.historyRetention().isEmpty(),
                FeatureLevel.RETAINED_HISTORY))
        // These three came with the same release.
        .or(() ->
            unknownToMember(
                it, "maxTxnOps", spec.maxTxnOps() != 0, FeatureLevel.LARGE_TRANSACTIONS))
        .or(() ->
            unknownToMember(
                it, "metricsPort", spec.metricsPort() != 0, FeatureLevel.LARGE_TRANSACTIONS))
        .or(() ->
            unknownToMember(
                it,
                "watchProgressNotifyInterval",
                !spec.watchProgressNotifyInterval().isEmpty(),
                FeatureLevel.LARGE_TRANSACTIONS))
        .or(() ->
            unknownToMember(
                it,
                "backup.destination.encryption",
                destination.encryption().asked(),
                FeatureLevel.HOLDERS))
        .or(() ->
            unknownToMember(
                it, "backup.destination.azure", destination.onAzure(), FeatureLevel.HOLDERS))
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

  private static Optional<String> unknownToMember(
      ReportInputs it, String field, boolean isSet, FeatureLevel since) {
    return it.seen()
        .answering()
        .filter(member ->
            isSet
                && !since.isActiveAt(
                    member.featureLevel().map(NodeStatus.FeatureLevel::highest).orElse(1)))
        .findFirst()
        .map(member ->
            "the release of %s does not know spec.%s: upgrade spec.image, or remove the field"
                .formatted(member.member().name(), field));
  }
}
