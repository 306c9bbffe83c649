package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.util.function.Consumer;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.standby.PrimaryClient;
import sys.storage.raft.engine.state.standby.lineage.Lineage;

/** Hands out only snapshots that may replace the copy. */
record GuardedSnapshots(
    LocalClusterAccess cluster, EtcdSnapshots snapshots, HistoryGuard history, SwitchAlarms alarms)
    implements EtcdSnapshots {

  @Override
  public PrimaryClient.Snapshot fetch(
      EtcdClient etcd, long etcdClusterId, Consumer<String> progress)
      throws IOException, InterruptedException {
    progress.accept("checking that etcd still has the history of the copy");
    history.checkAll(etcd);
    PrimaryClient.Snapshot snapshot = snapshots.fetch(etcd, etcdClusterId, progress);
    try {
      // Since the first check, etcd may have been replaced, or a delayed call may have raised an
      // alarm.
      history.checkSample(etcd);
      Lineage lineage = cluster.state().lineage();
      if (SwitchAlarms.mayExist(lineage)) {
        var _ = alarms.sweep(etcd, lineage.standing().version());
      }
      return snapshot;
    } catch (IOException | InterruptedException e) {
      snapshot.close();
      throw e;
    }
  }
}
