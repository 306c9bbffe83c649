package sys.storage.raftcluster.operator.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.raftcluster.operator.mutant.PlannerMutants.in;

import java.util.List;
import java.util.Optional;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.Returns;
import sys.storage.harness.mutation.Mutant;

/** What the backup controllers once got wrong, each with the rule that it breaks. */
final class BackupMutants {

  private BackupMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a pod with our name is taken for ours",
            "The operator deletes other people's pods.",
            killedBy("NoForeignObjectIsChanged"),
            in("workload.Ownership", new Returns("isForeign", false))),
        mutant(
            "a pod is not replaced when its spec changes",
            "The archive keeps an old Secret or bucket.",
            killedBy("ConditionsRecover", "LogArchivedHasEvidence"),
            in("workload.WantedPod", new Returns("isMetBy", true))),
        mutant(
            "backups are matched by the cluster's name",
            "A new cluster claims the backups of its predecessor.",
            killedBy("BackedUpHasEvidence", "BackupVerifiedHasEvidence"),
            in("backup.BackupHistory", new CallGives("isOurs", "startsWith", true))),
        mutant(
            "a finished backup is known only by its status",
            "A restored RaftBackup is taken again.",
            killedBy("ResultsAreReported", "NoBackupIsTakenTwice"),
            in("backup.RaftBackupReconciler", new CallGives("next", "read", Optional.empty()))),
        mutant(
            "the archive's progress has no age",
            "A store that hangs goes unnoticed.",
            killedBy("LogArchivedHasEvidence"),
            in("backup.ArchiveEvidence", new Returns("isRecent", true))),
        mutant(
            "a refused backup pod is not reported",
            "BackedUp stays true while no backup can start.",
            killedBy("BackedUpHasEvidence"),
            in("backup.BackupEvidence", new CallGives("of", "obstacle", Optional.empty()))),
        mutant(
            "the schedule ignores unfinished backups",
            "Pods that cannot start pile up.",
            killedBy("BackupsDoNotPileUp"),
            in("backup.BackupScheduler", new Returns("isBusy", false))),
        mutant(
            "a hibernated cluster is backed up",
            "No member can answer.",
            killedBy("NoBackupWhileHibernated"),
            in("backup.BackupScheduler", new Returns("hasMembers", true))),
        mutant(
            "the first container is taken for ours",
            "A backup beside a sidecar never ends.",
            killedBy("ResultsAreReported"),
            in("backup.PodProgress", new CallGives("container", "equals", true))));
  }
}
