package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import sys.storage.raft.engine.standby.Confirmations;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;

/**
 * Keeps accounts that have changed under this cluster's alarm out of the copy, until a person has
 * checked them (rule 44 in docs/internals/protocol.md). {@link SwitchAlarms} sets the guard, and
 * members load no snapshot while it is set.
 */
record AccountGuard(LocalClusterAccess cluster, SwitchAlarms alarms, Confirmations confirmations) {

  /**
   * Lifts the guard if the alarms are gone. The accounts are read last, so that no change under an
   * alarm can follow.
   */
  void lift(EtcdClient etcd, long roleVersion) throws IOException, InterruptedException {
    var findings = new FindingsLog(cluster);
    EtcdSource seen = findings.source();
    if (alarms.sweep(etcd, roleVersion).raised() || !findings.source().equals(seen)) {
      return;
    }
    if (!AccountComparison.areSame(cluster.state(), etcd)) {
      CopyRefused.unlessConfirmed(
          confirmations,
          Confirmations.Subject.ACCOUNTS.code(cluster.id(), seen.version()),
          "etcd's accounts have changed during the switch, so the copy has stopped: %s. etcd has its writes back. Check its users, roles and passwords, remove what does not belong there, and then confirm them"
              .formatted(String.join("; ", AccountComparison.differences(cluster.state(), etcd))));
    }
    findings.record(seen, it -> it.withAccountsGuarded(false));
  }
}
