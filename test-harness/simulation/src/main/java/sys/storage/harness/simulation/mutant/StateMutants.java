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

/** Mutants of the state machine, in which an entry must have the same effect on every member. */
final class StateMutants {

  private StateMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a deletion leaves a quota's counters as they are",
            "A tenant that has cleaned up is still refused.",
            killedBy("QuotasCountTheirPrefix"),
            server("engine.state.keyspace.Keyspace", new CallSkipped("discount", "count"))),
        mutant(
            "a large lease ends in several revisions",
            "Readers see a part of its keys.",
            killedBy("DeletionsAreWhole", "WatchesSurviveDeletions"),
            server("engine.state.etcd.EtcdExecutor", new CallGives("revoke", "holdsAt", true))),
        mutant(
            "a deletion that the history omits is hidden from its watches",
            "Their clients keep the deleted keys for ever.",
            killedBy("WatchesSurviveDeletions"),
            server("engine.state.KeyValueState", new CallGives("changes", "isEmpty", true))),
        mutant(
            "a deletion that the history omits cancels the watches between its keys",
            "One team's lease ends the watches of another.",
            killedBy("WatchesSurviveDeletions"),
            server("engine.state.keyspace.history.KeySpans", new CallSkipped("ranges", "forEach"))),
        mutant(
            "a snapshot goes on after a deletion that the history omits",
            "It lacks keys that existed at its revision.",
            killedBy("SnapshotsAreWhole"),
            server("engine.state.KeyValueState", new CallGives("reading", "lastOmission", 0L))),
        mutant(
            "a member that omits a deletion keeps the earlier revisions readable",
            "A transaction that reads them is refused only by the other members.",
            killedBy("StatesAgree"),
            server(
                "engine.state.keyspace.HistoryCompactor",
                new CallGives("applyLimits", "lastOmission", 0L))),
        mutant(
            "a snapshot lacks the quotas",
            "A member that restarts accepts writes which the others refuse.",
            killedBy("QuotasCountTheirPrefix"),
            server(
                "engine.state.format.SnapshotBody", new CallSkipped("readKeyspace", "setQuotas"))),
        mutant(
            "a new quota counts the former sizes of keys",
            "Its counters then depend on when the member last loaded a snapshot.",
            killedBy("QuotasCountTheirPrefix"),
            server("engine.state.keyspace.KeyRecordStore", new CallSkipped("put", "replaced"))),
        mutant(
            "the HTTP API ignores quotas",
            "One writer can fill the store for all.",
            killedBy("QuotasHold"),
            server(
                "engine.state.execution.CommandExecutor",
                new CallGives("quotaRefusal", "isEmpty", true))),
        mutant(
            "existing keys can grow without a limit",
            "One writer can fill the store with updates.",
            killedBy("QuotasHold"),
            server("engine.state.keyspace.quota.Quota", new Returns("slackBytes", 1L << 40))),
        mutant(
            "a prefix above its quota takes no write",
            "A tenant cannot shrink its values.",
            killedBy("ShrinkingAlwaysWorks"),
            server("engine.state.keyspace.quota.Quota", new Returns("rises", true))),
        mutant(
            "a quota ignores the deletions of a transaction",
            "A full tenant cannot replace one key with another.",
            killedBy("ShrinkingAlwaysWorks"),
            server("engine.state.keyspace.QuotaCheck", new CallSkipped("refusal", "forEach"))),
        mutant(
            "a lease is granted whatever its holder has",
            "One application can take all leases, and the others lose their locks.",
            killedBy("NoHolderTakesAll"),
            server(
                "engine.state.etcd.EtcdExecutor", new CallGives("admittedHolder", "admits", true))),
        mutant(
            "a revoked lease still counts for its holder",
            "An application that has cleaned up is still refused.",
            killedBy("HoldersAreCounted"),
            server("engine.state.keyspace.Leases", new CallSkipped("revoke", "add#1"))),
        mutant(
            "a session is opened whatever its holder has",
            "One application can take all sessions, and the others cannot write safely.",
            killedBy("NoHolderTakesAll"),
            server(
                "engine.state.execution.session.SessionTable",
                new CallGives("beginNew", "admits", true))),
        mutant(
            "a member that loads a snapshot counts no sessions",
            "It executes a write that the others refuse.",
            killedBy("StatesAgree"),
            server(
                "engine.state.execution.session.SessionTable",
                new CallSkipped("readFrom", "count"))),
        mutant(
            "each member keeps as much history as its process is set to",
            "A transaction that reads the past is then refused on some members, and its write is"
                + " missing there for ever.",
            killedBy("StatesAgree"),
            server("engine.state.keyspace.Keyspace", new CallSkipped("goingOnBy", "setLimits"))),
        mutant(
            "a large transaction is executed at every feature level",
            "A member of an earlier release refuses the transaction, and lacks its writes.",
            killedBy("OldEntriesKeepTheirEffect"),
            server(
                "engine.state.command.EtcdChecks",
                new CallGives("checkCommitted", "holdsAt", false))),
        mutant(
            "a transaction reads the history that its member retains",
            "A member with less memory refuses the transaction, and lacks its write.",
            killedBy("StatesAgree"),
            server(
                "engine.state.etcd.EtcdExecutor",
                new CallsInstead("checkRange", "oldestForAll", "oldestRevision"))),
        mutant(
            "a cluster that is made of a backup goes on with the next revision",
            "The old one has given it out for other contents: watches go on from there, and are"
                + " wrong without an error.",
            killedBy("RevisionsAreUsedOnce"),
            server(
                "engine.state.keyspace.Keyspace", new CallGives("goingOnBy", "usedRevisions", 0L))),
        mutant(
            "each cluster that is made of a backup leaves out the same revisions",
            "Two that are made of one backup, one after the other, give out the same ones.",
            killedBy("RevisionsAreUsedOnce"),
            server(
                "engine.state.settings.ReplicatedSettings",
                new CallGives("usedRevisionsAt", "max", 1L))),
        mutant(
            "a restored cluster skips revisions beyond the clock",
            "A second restore of the same backup, minutes later, begins at the same revision.",
            killedBy("RevisionsAreUsedOnce"),
            server(
                "engine.state.settings.ReplicatedSettings",
                new CallGives("lastSkipped", "level", 5))),
        mutant(
            "a repeated write is answered whoever repeats it",
            "The answer is for those who may write, and a refusal ends with its reason.",
            killedBy("RightsComeFirst"),
            server(
                "engine.state.execution.DeduplicatingExecutor",
                new CallGives("execute", "level#4", 1))));
  }
}
