package sys.storage.harness.simulation.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;
import static sys.storage.harness.simulation.mutant.Changes.server;

import java.util.List;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallReplaced;
import sys.storage.harness.mutation.Edit.CallSkipped;
import sys.storage.harness.mutation.Edit.Returns;
import sys.storage.harness.mutation.Mutant;

/** Mutants of how a cluster follows an etcd and switches from it. */
final class EtcdMoveMutants {

  private EtcdMoveMutants() {}

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a copy of etcd executes commands of any version",
            "A delayed list of leases changes the copy between its last check and its seal.",
            killedBy("SwitchesLoseNothing", "OneStoreAcceptsWrites"),
            server(
                "engine.state.execution.EntryExecutor",
                new CallGives("afterEtcd", "version#2", 0L),
                new CallGives("afterEtcd", "version#1", 0L))),
        mutant(
            "a switch from etcd compares nothing",
            "A wrong copy becomes the only one.",
            killedBy("SwitchesLoseNothing"),
            server("engine.standby.etcd.SwitchPreparation", new Returns("foundEqual", true))),
        mutant(
            "a switch from etcd omits the last revisions",
            "etcd has acknowledged writes just before its alarm.",
            killedBy("SwitchesLoseNothing"),
            server(
                "engine.standby.etcd.EtcdHandOver",
                new CallGives("seal", "copyTowards", true),
                new CallGives("changeSinceAlarm", "revision#2", 0L),
                new CallGives("changeSinceAlarm", "revision#1", 0L))),
        mutant(
            "a switch from etcd omits the last leases",
            "A lease may have been granted again with another TTL.",
            killedBy("SwitchesLoseNothing"),
            server("engine.standby.etcd.EtcdHandOver", new CallGives("seal", "copyLeases", true))),
        mutant(
            "a sealed copy of etcd ignores changed users",
            "The alarm does not stop a change of a password.",
            killedBy("SwitchesLoseNothing"),
            server(
                "engine.standby.etcd.EtcdHandOver",
                new CallGives("changeSinceAlarm", "checkUsers", true))),
        mutant(
            "a sealed copy of etcd ignores a missing alarm",
            "etcd would accept writes when it is started again.",
            killedBy("OneStoreAcceptsWrites", "SwitchesLoseNothing"),
            server(
                "engine.standby.etcd.EtcdHandOver",
                new CallGives("changeSinceAlarm", "raised", true),
                new CallGives("changeSinceAlarm", "refusesWrites", true))),
        mutant(
            "a listed alarm of etcd counts as in force",
            "Before 3.6, another alarm displaces it.",
            killedBy("OneStoreAcceptsWrites", "SwitchesLoseNothing"),
            server(
                "engine.standby.etcd.EtcdHandOver",
                new CallGives("changeSinceAlarm", "refusesWrites", true))),
        mutant(
            "silence counts as the end of etcd",
            "After a partition, two clients hold one lock.",
            killedBy("EtcdIsShutDownFirst"),
            server("engine.standby.etcd.EtcdShutdown", new Returns("provesEnd", true))),
        mutant(
            "a switch ignores the release of etcd",
            "The alarm lets anybody become root.",
            killedBy("AlarmsOpenNoHole"),
            server("engine.standby.etcd.EtcdCheck", new CallSkipped("of", "judgeAccounts"))),
        mutant(
            "a switch ignores the quota of etcd",
            "A large request lets deletions through.",
            killedBy("AlarmsOpenNoHole"),
            server("engine.standby.etcd.EtcdCheck", new CallSkipped("judgeMembers", "judgeRoom"))),
        mutant(
            "accounts that changed under the alarm of etcd are adopted",
            "An intruder keeps its user in the new cluster.",
            killedBy("ChangedAccountsNeedAPerson"),
            server("engine.standby.etcd.AccountGuard", new CallGives("lift", "areSame", true))),
        mutant(
            "a copy ignores that the log of etcd has started again",
            "After a compaction, the lost keys look deleted.",
            killedBy("CopiesKeepTheirHistory"),
            server("engine.standby.etcd.HistoryGuard", new Returns("hasStartedAgain", false))),
        mutant(
            "a new watch of etcd is trusted",
            "It continues the copy with another history.",
            killedBy("CopiesKeepTheirHistory"),
            server("engine.standby.etcd.EtcdCopier", new CallSkipped("copyBatch", "checkSample"))),
        mutant(
            "a leader disarms etcd's alarms of later attempts",
            "A deposed leader removes the alarm on which its successor relies.",
            killedBy("OneStoreAcceptsWrites", "SwitchesLoseNothing"),
            server(
                "engine.standby.etcd.SwitchAlarms",
                new CallReplaced("sweep", "hasEnded", "isOfOtherAttempt"),
                new CallSkipped("sweep", "guardAccounts"))),
        mutant(
            "a leader disarms all of etcd's alarms",
            "A damaged etcd would accept writes again.",
            killedBy("ForeignAlarmsStay"),
            server("engine.standby.etcd.SwitchAlarms", new Returns("isOwn", true))),
        mutant(
            "a switch from etcd ignores other alarms",
            "Two clusters could continue the same revisions.",
            killedBy("ForeignAlarmsStopSwitches"),
            server("engine.standby.etcd.EtcdCheck", new CallSkipped("of", "judgeAlarms")),
            server(
                "engine.standby.etcd.EtcdHandOver",
                new CallGives("changeSinceAlarm", "anyMatch", false))),
        mutant(
            "an undo leaves etcd's alarm",
            "Neither store accepts writes.",
            killedBy("UndoRestoresWrites", "MovesConverge"),
            server("engine.standby.etcd.SwitchAlarms", new CallSkipped("sweep", "disarm"))),
        mutant(
            "a switch probes only etcd's endpoints",
            "Clients keep their connections to etcd after its Service has moved.",
            killedBy("EtcdIsShutDownFirst"),
            server(
                "engine.standby.etcd.EtcdShutdown",
                new CallReplaced("look", "withMembers", "onlyEndpoints"))));
  }
}
