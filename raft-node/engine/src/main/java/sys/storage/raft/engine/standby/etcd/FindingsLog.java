package sys.storage.raft.engine.standby.etcd;

import java.io.IOException;
import java.util.function.UnaryOperator;
import sys.storage.raft.engine.standby.LocalClusterAccess;
import sys.storage.raft.engine.state.standby.lineage.EtcdFindings;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/** Reads and changes the replicated {@link EtcdFindings}. */
record FindingsLog(LocalClusterAccess cluster) {

  EtcdSource source() throws IOException {
    return cluster
        .state()
        .lineage()
        .etcd()
        .orElseThrow(() -> new IOException("the cluster has no copy of etcd"));
  }

  EtcdFindings current() {
    return cluster.state().lineage().etcdFindings();
  }

  /**
   * Commits a change.
   *
   * @param seen the source from before the calls to etcd on which the change rests
   * @throws IOException if the copy has changed since, or the outcome is unknown
   */
  void record(EtcdSource seen, UnaryOperator<EtcdFindings> change)
      throws IOException, InterruptedException {
    EtcdFindings next = change.apply(seen.findings());
    cluster.execute(new StandbyCommand.RecordEtcdFindings(seen.version(), next));
    if (!source().equals(seen.recording(next))) {
      throw new IOException(
          "the copy has changed during a check of etcd, so the leader repeats that check");
    }
  }
}
