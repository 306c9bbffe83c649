package sys.storage.raft.engine.standby.etcd;

import sys.storage.raft.engine.standby.Confirmations;
import sys.storage.raft.engine.standby.LocalClusterAccess;

/** The parts of a leader's work that outlast an attempt to switch. */
record EtcdMoveParts(
    LocalClusterAccess cluster,
    EtcdCopier copier,
    EtcdLoader loader,
    HistoryGuard history,
    SwitchAlarms alarms,
    RepeatedCheck check,
    Confirmations confirmations) {}
