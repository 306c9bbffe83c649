package sys.storage.harness.simulation.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.harness.simulation.mutant.Changes.server;

import java.util.List;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallReplaced;
import sys.storage.harness.mutation.Edit.CallSkipped;
import sys.storage.harness.mutation.Mutant;

/** Mutants of how standby clusters copy a primary and take over from it. */
final class StandbyMutants {

  private StandbyMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a standby is sent entries that are not committed",
            "The primary's next leader may replace them (rule 26).",
            killedBy("StandbysHaveCommittedStates"),
            server(
                "engine.standby.CommittedLogReader",
                new CallReplaced("entries", "read", "readToTheEnd"))),
        mutant(
            "a standby executes the writes that its primary refused",
            "A write can reach the log after the primary has become read-only (rule 26).",
            killedBy("StandbysHaveCommittedStates"),
            server(
                "engine.state.execution.StandbyCopyExecutor",
                new CallGives("copy", "acceptsWrites", true))),
        mutant(
            "a standby copies entries whatever its position",
            "A late or duplicated proposal executes the same entries again (rule 26).",
            killedBy("StandbysHaveCommittedStates"),
            server(
                "engine.state.execution.StandbyCopyExecutor",
                new CallReplaced("execute", "continues", "isOfEpoch"))),
        mutant(
            "a standby loads a snapshot that it should refuse",
            "A delayed snapshot takes the standby back to revisions that its readers have passed.",
            killedBy("RevisionsNeverDecrease"),
            server(
                "engine.state.execution.StandbyCopyExecutor",
                new CallGives("load", "isPresent", false))),
        mutant(
            "a standby's member forgets a partial load when it restarts",
            "The other members complete the load, and this one keeps the old data.",
            killedBy("MembersAgree"),
            server("engine.state.execution.EntryExecutor", new CallSkipped("restore", "read"))),
        mutant(
            "a standby is promoted without a new epoch",
            "Other standbys could not tell the logs of the two primaries apart (rule 27).",
            killedBy("OnePrimaryPerEpoch"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallGives("takeOver", "ownsEpoch", true))),
        mutant(
            "a second standby replaces the successor of an epoch",
            "Both standbys continue with the same revision (rule 27).",
            killedBy("OneSuccessorPerEpoch"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallReplaced("after", "after#2", "handOverAgain")),
            server(
                "engine.state.execution.StandbyCopyExecutor",
                new CallReplaced("after", "after#2", "handOverAgain"))),
        mutant(
            "a standby that is promoted by force skips no revisions",
            "The former primary may have used them for other writes (rules 22 and 27).",
            killedBy("RevisionsAreUsedOnce"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallSkipped("takeOver", "skipRevisions"))),
        mutant(
            "a standby reports every promotion as lossless",
            "Only a hand-over to this standby proves that it has the last write (rule 27).",
            killedBy("PromotionsHaveWhatTheyClaim", "OneSuccessorPerEpoch", "NoWriteAfterHandOver"),
            server(
                "engine.state.execution.EntryExecutor", new CallGives("takeOver", "equals", true))),
        mutant(
            "a primary executes writes after a standby has fenced it",
            "The new primary never gets these writes (rule 28).",
            killedBy("NoWriteAfterHandOver"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallReplaced("execute", "acceptsWrites", "acceptsWritesIfFenced"))),
        mutant(
            "a standby takes the same epoch number as the successor",
            "Neither can fence the other, so both accept writes (rule 28).",
            killedBy("SuccessorsCanBeFenced"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallGives("takeOver", "isPresent", false))),
        mutant(
            "a standby asks for only one hand-over in a promotion",
            "If the primary starts another epoch, the standby needlessly takes over by force.",
            killedBy("PrimariesAreAskedFirst"),
            server(
                "engine.standby.PromotionAttempt",
                new CallReplaced("copied", "equals", "isAnyEpoch"))),
        mutant(
            "a standby takes a refusal for the primary's silence",
            "A wrong password turns a planned switch into a forced one (rule 34).",
            killedBy("PrimariesAreNotOverruled"),
            server("engine.standby.StandbyReplicator", new CallGives("read", "isAnswer", false))),
        mutant(
            "a primary follows the cluster that it has fenced",
            "Both clusters then refuse writes (rule 35).",
            killedBy("PrimariesKeepTheirRole"),
            server(
                "engine.standby.Fencing", new CallGives("objectionToFollowing", "hasLeft", false))),
        mutant(
            "a standby discards its diverged writes without a record",
            "Clients were told that these writes are durable (rule 29).",
            killedBy("DiscardedWritesAreKept"),
            server(
                "engine.state.execution.StandbyCopyExecutor",
                new CallSkipped("keepDiverged", "keep"))),
        mutant(
            "a promoted standby expires sessions by its own log time",
            "An older cluster forgets all sessions at once, and executes retries again (rule 18).",
            killedBy("RetriesApplyOnce", "StandbysHaveCommittedStates"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallGives("clockAt", "clockOffsetMillis", 0L))));
  }
}
