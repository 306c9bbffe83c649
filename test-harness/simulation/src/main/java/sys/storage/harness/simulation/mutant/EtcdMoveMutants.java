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
                "state.execution.EntryExecutor",
                new CallGives("afterEtcd", "version#2", 0L),
                new CallGives("afterEtcd", "version#1", 0L))),
        mutant(
            "a switch from etcd compares nothing",
            "A wrong copy becomes the only one.",
            killedBy("SwitchesLoseNothing"),
            server("standby.etcd.SwitchPreparation", new Returns("foundEqual", true))),
        mutant(
            "a switch from etcd omits the last revisions",
            "etcd has acknowledged writes just before its alarm.",
            killedBy("SwitchesLoseNothing"),
            server("standby.etcd.EtcdHandOver", new CallGives("seal", "copyTowards", true))),
        mutant(
            "a switch from etcd omits the last leases",
            "A lease may have been granted again with another TTL.",
            killedBy("SwitchesLoseNothing"),
            server("standby.etcd.EtcdHandOver", new CallGives("seal", "copyLeases", true))),
        mutant(
            "a sealed copy of etcd ignores changed users",
            "The alarm does not stop a change of a password.",
            killedBy("SwitchesLoseNothing"),
            server("standby.etcd.EtcdHandOver", new CallGives("verify", "checkUsers", true))),
        mutant(
            "a sealed copy of etcd ignores a missing alarm",
            "etcd would accept writes when it is started again.",
            killedBy("OneStoreAcceptsWrites", "SwitchesLoseNothing"),
            server("standby.etcd.EtcdHandOver", new CallGives("verify", "raised", true))),
        mutant(
            "a leader disarms etcd's alarms of later attempts",
            "A deposed leader removes the alarm on which its successor relies.",
            killedBy("OneStoreAcceptsWrites", "SwitchesLoseNothing"),
            server(
                "standby.etcd.SwitchAlarms",
                new CallReplaced("sweep", "hasEnded", "isOfOtherAttempt"))),
        mutant(
            "a leader disarms all of etcd's alarms",
            "A damaged etcd would accept writes again.",
            killedBy("ForeignAlarmsStay"),
            server("standby.etcd.SwitchAlarms", new Returns("isOwn", true))),
        mutant(
            "a switch from etcd ignores other alarms",
            "Two clusters could continue the same revisions.",
            killedBy("ForeignAlarmsStopSwitches"),
            server(
                "standby.etcd.SwitchAlarms$Found",
                new CallGives("requireNoForeignAlarm", "isPresent", false))),
        mutant(
            "an undo leaves etcd's alarm",
            "Neither store accepts writes.",
            killedBy("UndoRestoresWrites", "MovesConverge"),
            server("standby.etcd.SwitchAlarms", new CallSkipped("sweep", "disarm"))),
        mutant(
            "a switch probes only etcd's endpoints",
            "Clients keep their connections to etcd after its Service has moved.",
            killedBy("EtcdIsShutDownFirst"),
            server(
                "standby.etcd.EtcdShutdown",
                new CallReplaced("look", "withMembers", "onlyEndpoints"))));
  }
}
