package sys.storage.harness.simulation.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.harness.simulation.mutant.Changes.core;
import static sys.storage.harness.simulation.mutant.Changes.server;

import java.util.List;
import java.util.Optional;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallReplaced;
import sys.storage.harness.mutation.Edit.CallSkipped;
import sys.storage.harness.mutation.Edit.Returns;
import sys.storage.harness.mutation.Mutant;

/** Mutants of the rules for accepting entries, handling followers' responses and committing. */
final class ReplicationMutants {

  private ReplicationMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "the term before an append is not compared",
            "Logs that agree at an index agree before it: the consistency check of section 3.5.",
            killedBy("LogMatching"),
            core("AppendHandler", new CallReplaced("onAppend", "matches", "isThere"))),
        mutant(
            "a late append cuts off what a newer one has brought",
            "What is cut off may be committed by then (openraft 9540c904).",
            killedBy("CommittedIsKept"),
            core("AppendHandler", new CallGives("appendWhatIsNew", "matches", false))),
        mutant(
            "the hint of a refusal is taken for an acknowledgement",
            "What is a guess for the next append is no evidence for a commit (microsoft/CCF"
                + " #5325).",
            killedBy("MatchIsDurable"),
            core("Replication", new CallReplaced("rejected", "rejected", "hintTakenForMatch"))),
        mutant(
            "what was acknowledged can shrink",
            "Answers overtake each other; durable stays durable (microsoft/CCF #5325).",
            killedBy("MatchIsDurable"),
            core("replication.Progress", new CallReplaced("accepted", "max#1", "second"))),
        mutant(
            "followers commit what the append did not prove",
            "Behind the last entry of the message a follower's log may be another (section 3.6.2).",
            killedBy("StateMachineSafety", Changes.LOG),
            core("AppendHandler", new CallReplaced("onAppend", "min#1", "first")),
            core("LogChanges", new CallGives("commitTo", "lastIndex", Long.MAX_VALUE))),
        mutant(
            "heartbeats carry the leader's whole commit index",
            "A follower that lags would commit entries that it does not have (section 3.5).",
            killedBy("StateMachineSafety"),
            core("Replication", new CallReplaced("sendHeartbeat", "min", "second")),
            core("LogChanges", new CallGives("commitTo", "lastIndex", Long.MAX_VALUE))),
        mutant(
            "a follower commits a forwarded write that its log lacks",
            "The leader's response can overtake the entry (paper, section 5.3).",
            killedBy(Changes.CORE),
            core("Inbox", new CallGives("learnCommitted", "matches", true))),
        mutant(
            "a commit waits for the next heartbeat",
            "A watch at a follower would get its event tens of milliseconds late.",
            killedBy("CommitsAreTold"),
            core("Replication", new Returns("hasNews", false))),
        mutant(
            "a lost append is never noticed",
            "An idle cluster would never send it again (braft #292).",
            killedBy("Liveness"),
            core("Replication", new CallGives("onHeartbeatResponse", "isStuck", false))),
        mutant(
            "a follower is sent one snapshot and no newer one",
            "The log may have been compacted beyond it while a slow disk took it.",
            killedBy("Liveness"),
            core("Peer", new Returns("holdsSnapshot", false))),
        mutant(
            "a slow transfer loses its snapshot to newer ones",
            "The transfer would start over for as long as clients write.",
            killedBy("Liveness"),
            server(
                "engine.storage.NodeStorage",
                new CallSkipped("keepForTransfers", "keepForTransfers"))),
        mutant(
            "a slow transfer loses the log after its snapshot",
            "The receiver would need one snapshot after another.",
            killedBy("TransfersKeepTheirLog", "Liveness"),
            core("Replication", new Returns("keptForCatchUps", Long.MAX_VALUE))),
        mutant(
            "entries of old terms are committed by counting",
            "A later leader without them may still be elected (section 3.6.2, figure 3.7).",
            killedBy("CommitRule"),
            core(
                "Leader",
                new CallGives("advanceCommit", "termAt", 0L),
                new CallGives("advanceCommit", "term", 0L))),
        mutant(
            "acknowledgements are not sorted before they are counted",
            "The median of a list in any order is no majority (openraft #1802).",
            killedBy("CommitRule", "Liveness"),
            core("quorum.MajorityQuorum", new CallSkipped("committedIndex", "sort"))),
        mutant(
            "a term begins without a blank entry",
            "Its leader would not know what is committed until somebody writes (section 6.4).",
            killedBy("BlankEntryFirst"),
            core("Leader", new CallGives("start", "append", Optional.empty()))),
        mutant(
            "a command is declared lost when its index is reused",
            "Another member may still hold the command and commit it (section 3.6.2, figure 3.7).",
            killedBy("SupersededIsFinal"),
            server(
                "engine.member.PendingRequests",
                new CallReplaced("inLog", "merge", "supersedeEarlier", "this"))));
  }
}
