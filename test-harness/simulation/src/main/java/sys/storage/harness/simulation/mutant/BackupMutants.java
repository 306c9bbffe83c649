package sys.storage.harness.simulation.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.harness.simulation.mutant.Changes.server;

import java.util.List;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallSkipped;
import sys.storage.harness.mutation.Edit.CallsInstead;
import sys.storage.harness.mutation.Edit.Returns;
import sys.storage.harness.mutation.Mutant;

/** Mutants of backups, the log archive and restores. */
final class BackupMutants {

  private BackupMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a follower that is cut off supplies the backup",
            "The backup succeeds, and lacks acknowledged writes (rule 30).",
            killedBy("BackupsHaveEarlierWrites"),
            server("backup.BackupCandidate", new Returns("isCurrent", true)),
            server("backup.BackupTaker", new CallGives("source", "isOptional", true))),
        mutant(
            "a member lets the archiver continue another history",
            "After a rollback, the archive skips new writes and joins two histories (rule 31).",
            killedBy("RestoredStatesExisted", "RestoresReachWhatWasAsked", "ArchivesCatchUp"),
            server("engine.admin.export.LogPageReader", new CallGives("read", "isPresent", false))),
        mutant(
            "a restore joins archived files by their indexes",
            "Two histories have different entries at the same indexes (rule 31).",
            killedBy("RestoredStatesExisted", "RestoresReachWhatWasAsked"),
            server("backup.ArchiveChain", new Returns("continues", true))),
        mutant(
            "a restore does not check where the archive ends",
            "A restore to a time beyond the archive looks like a success (rule 31).",
            killedBy("RestoresReachWhatWasAsked"),
            server("backup.PointInTimeState", new CallSkipped("replay", "checkEnd"))),
        mutant(
            "backups are ranked by their log index",
            "After a rollback, retention deletes the newest backups (rule 32).",
            killedBy("RetentionKeepsItsPromise", "RestoresReachWhatWasAsked", "ArchivesCatchUp"),
            server("backup.BackupFolder", new Returns("nextSequence", 1L))),
        mutant(
            "retention deletes the newest verified backup",
            "All remaining backups may be damaged (rule 32).",
            killedBy("RetentionKeepsItsPromise"),
            server("backup.BackupCleanup", new CallGives("run", "contains", false))),
        mutant(
            "retention deletes log files that a kept backup needs",
            "The time since that backup can no longer be restored (rule 32).",
            killedBy("RetentionKeepsItsPromise"),
            server("backup.Retention", new CallsInstead("logNeededAfter", "min", "max"))),
        mutant(
            "a backup ranks below those in cold storage",
            "When they come back, restores and retention take old backups for the newest (rule 32).",
            killedBy("RetentionKeepsItsPromise", "RestoresReachWhatWasAsked", "ArchivesCatchUp"),
            server("backup.BackupFolder", new Returns("sequenceAboveUnreadable", 0L))),
        mutant(
            "retention deletes the log of a backup in cold storage",
            "The backup comes back, but the time since then is lost (rule 32).",
            killedBy("RetentionKeepsItsPromise"),
            server("backup.Retention", new Returns("mayBeRetained", false))),
        mutant(
            "a backup is stored without its encryption",
            "Whoever can read the bucket reads every key.",
            killedBy("NothingFallsBackToPlainText"),
            server("backup.encryption.BackupKeys", new CallGives("writer", "encrypts", false))),
        mutant(
            "a backup has the secret that signs tokens",
            "Whoever reads the backup can log in to the running cluster (rule 33).",
            killedBy("BackupsHaveNoSecret"),
            server(
                "engine.admin.export.ExportedSnapshot",
                new CallGives("patches", "hasSecret", false))),
        mutant(
            "the archive has the entry with the secret that signs tokens",
            "The entry also reaches the archive of a standby (rule 33).",
            killedBy("BackupsHaveNoSecret"),
            server(
                "engine.state.settings.ReplicatedSettings",
                new CallGives("withoutSecret", "exists", false))),
        mutant(
            "a backup of a fenced cluster restores as a fenced cluster",
            "The restored cluster refuses all writes.",
            killedBy("RestoredClustersAreNotFenced"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallGives("apply", "restored", false))));
  }
}
