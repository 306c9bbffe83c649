package sys.storage.raft.engine.state.execution;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.history.RetainedHistory;
import sys.storage.raft.engine.state.standby.EtcdBatchReader;
import sys.storage.raft.engine.state.standby.PartialPrimarySnapshot;
import sys.storage.raft.engine.state.standby.lineage.ClusterRole;
import sys.storage.raft.engine.state.standby.lineage.ClusterRoleState;
import sys.storage.raft.engine.state.standby.lineage.Epoch;
import sys.storage.raft.engine.state.standby.lineage.EpochHistory;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.state.standby.lineage.ReplicationPosition;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/**
 * Executes the commands that bring etcd's snapshots and revisions to a standby. Not thread-safe.
 */
final class EtcdCopyExecutor {

  /** How long etcd's clients have after the take-over to resume their watches. */
  private static final Duration TIME_TO_RESUME = Duration.ofMinutes(10);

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
        || !lineage.etcdFindings().allowsSnapshot()
        || lineage.refusalOfEtcd(source.clusterId(), revision, head.revision()).isPresent()) {
      return lineage;
    }
    int level = data.sessions().level();
    try (DataInputStream body = whole.open()) {
      var _ = data.replace(body);
    }
    // Findings may have raised the level since the snapshot was converted.
    data.sessions().raiseLevel(level);
    // Unrelated etcds often have the same cluster ID, so that ID cannot serve as the origin.
    EpochHistory epochs =
        lineage.epochs().isEmpty()
            ? EpochHistory.NONE.then(new Epoch(1, whole.load(), false, 0, 0, 0, 0, 0))
            : lineage.epochs();
    return lineage
        .copying(epochs, position(revision(), 0, 0))
        .with(lineage.etcd().orElse(source).next().with(lineage.etcdFindings().afterSnapshot()));
  }

  Lineage record(StandbyCommand.RecordEtcdFindings command, Lineage lineage) {
    Optional<EtcdSource> source = lineage.etcd().filter(it -> it.version() == command.version());
    if (source.isEmpty() || lineage.ownsEpoch()) {
      return lineage;
    }
    data.sessions().raiseLevel(FeatureLevel.ETCD_FINDINGS.number());
    return lineage.with(source.get().recording(command.findings()));
  }

  /** An undo withdraws the risks that were accepted for the switch. */
  static Lineage afterRoleChange(Lineage lineage) {
    return lineage
        .etcd()
        .filter(_ -> lineage.role() == ClusterRole.STANDBY)
        .map(it -> lineage.with(it.with(it.findings().withAccepted(Set.of()))))
        .orElse(lineage);
  }

  /**
   * Keeps etcd's history from expiring, because a client resumes an idle watch at its last event,
   * which may be days old.
   */
  void holdHistory(Lineage lineage) {
    if (lineage.etcd().isPresent() && !lineage.epochs().isEmpty()) {
      data.keyspace()
          .compactor()
          .retained()
          .holdUntil(
              lineage.ownsEpoch()
                  ? lineage.epochs().latest().getLast().startClockMillis()
                      + TIME_TO_RESUME.toMillis()
                  : RetainedHistory.INDEFINITELY);
    }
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
