package sys.storage.raft.node.standby.etcd;

import sys.storage.raft.node.standby.Confirmations;
import sys.storage.raft.node.standby.LocalClusterAccess;

/** The parts of a leader's work that outlast an attempt to switch. */
record EtcdMoveParts(
    LocalClusterAccess cluster,
    EtcdCopier copier,
    EtcdLoader loader,
    HistoryGuard history,
    SwitchAlarms alarms,
    RepeatedCheck check,
    Confirmations confirmations) {}
