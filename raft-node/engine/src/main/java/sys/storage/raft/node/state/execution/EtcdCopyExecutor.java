package sys.storage.raft.node.state.execution;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;
import sys.storage.raft.node.state.format.SnapshotBody;
import sys.storage.raft.node.state.lineage.ClusterRoleState;
import sys.storage.raft.node.state.lineage.Epoch;
import sys.storage.raft.node.state.lineage.EpochHistory;
import sys.storage.raft.node.state.lineage.EtcdSource;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.state.lineage.ReplicationPosition;
import sys.storage.raft.node.state.lineage.StandbyCommand;
import sys.storage.raft.node.state.standby.EtcdBatchReader;
import sys.storage.raft.node.state.standby.PartialPrimarySnapshot;

/**
 * Executes the commands that bring etcd's snapshots and revisions to a standby. Not thread-safe.
 */
final class EtcdCopyExecutor {

  private final StoredData data;
  private final PartialPrimarySnapshot arriving;

  EtcdCopyExecutor(StoredData data, PartialPrimarySnapshot arriving) {
    this.data = data;
    this.arriving = arriving;
  }

  /** Replaces the data with a converted snapshot, and returns the lineage after that. */
  Lineage load(PartialPrimarySnapshot.Parts whole, SnapshotBody.Head head, Lineage lineage)
      throws IOException {
    EtcdSource source = head.lineage().etcd().orElseThrow();
    long revision = data.keyspace().revision();
    if (lineage.isSealed()
        || lineage.refusalOfEtcd(source.clusterId(), revision, head.revision()).isPresent()) {
      return lineage;
    }
    try (DataInputStream body = whole.open()) {
      var unused = data.replace(body);
    }
    // Unrelated etcds often have the same cluster ID, so that ID cannot serve as the origin.
    EpochHistory epochs =
        lineage.epochs().isEmpty()
            ? EpochHistory.NONE.then(new Epoch(1, whole.load(), false, 0, 0, 0, 0, 0))
            : lineage.epochs();
    return lineage
        .copying(epochs, position(revision(), 0, 0))
        .with(lineage.etcd().orElse(source).next());
  }

  Lineage copy(StandbyCommand.CopyEtcd copy, Lineage lineage, long clockMillis) throws IOException {
    var batch = new DataInputStream(new ByteArrayInputStream(copy.batch()));
    return execute(batch, copy.currentAtMillis(), lineage, clockMillis);
  }

  Lineage copy(StandbyCommand.CopyEtcdParts copy, Lineage lineage, long clockMillis)
      throws IOException {
    Optional<PartialPrimarySnapshot.Parts> whole = arriving.completed(copy.load(), copy.bytes());
    return whole.isPresent()
        ? execute(whole.get().open(), copy.currentAtMillis(), lineage, clockMillis)
        : lineage;
  }

  private Lineage execute(
      DataInputStream batch, long currentAtMillis, Lineage lineage, long clockMillis)
      throws IOException {
    try (arriving;
        batch) {
      if (lineage.isSealed()) {
        return lineage;
      }
      data.keyspace().compactor().retained().setClock(clockMillis);
      long known = lineage.position().orElseThrow().currentAtMillis();
      ReplicationPosition reached =
          switch (new EtcdBatchReader(batch, data.keyspace()).execute()) {
            case COMPLETE -> position(revision(), clockMillis, Math.max(known, currentAtMillis));
            case GAP -> position(revision(), clockMillis, known);
            case CONTRADICTION -> position(ReplicationPosition.CONTRADICTED, clockMillis, 0);
          };
      return lineage.copying(lineage.epochs(), reached).with(lineage.etcd().orElseThrow().next());
    }
  }

  private long revision() {
    return data.keyspace().revision();
  }

  private static ReplicationPosition position(long index, long clockMillis, long currentAtMillis) {
    return new ReplicationPosition(
        index, ClusterRoleState.primary(0), clockMillis, currentAtMillis);
  }
}
