package sys.storage.raft.engine.state;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.EtcdBatch;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;
import sys.storage.raft.etcd.api.Event;

/** Feeds a state machine as the leader does that follows an etcd. */
public final class EtcdCopyDriver implements AutoCloseable {

  public static final long CLUSTER = 0xe7cd;

  private static final HistoryRetention RETENTION =
      new HistoryRetention(Duration.ofMinutes(10), 1 << 30, 1 << 30);

  public final StateDriver log =
      new StateDriver(HistoryLimits.DEFAULTS, HistoryPins.Limits.DEFAULTS, RETENTION);
  public final KeyValueState state = log.state;

  /** Creates an empty standby. */
  public EtcdCopyDriver() {
    log.goOnBy(new ReplicatedSettings(FeatureLevel.HIGHEST, HistoryLimits.DEFAULTS));
    log.apply(new StandbyCommand.Follow(0));
  }

  public long version() {
    return state.lineage().etcd().orElseThrow().version();
  }

  public long roleVersion() {
    return state.lineage().standing().version();
  }

  /** The newest revision, in etcd's numbering. */
  public long revision() {
    return EtcdRevisions.toEtcd(state.revision());
  }

  public UUID newId() {
    return new UUID(1, state.appliedIndex());
  }

  public void load(byte[] body) {
    UUID load = newId();
    log.apply(new StandbyCommand.LoadPart(load, 0, body));
    log.apply(new StandbyCommand.LoadEnd(load, body.length, 0, 0));
  }

  public void copy(EtcdBatch batch) {
    batch.commands(version(), 0, newId()).forEach(log::apply);
  }

  public void copy(long revision, List<Event> events) throws IOException {
    var batch = new EtcdBatch();
    batch.revision(revision, events);
    copy(batch);
  }

  /** Replaces the state with its own snapshot. */
  public void restart() throws IOException {
    SnapshotInput saved;
    try (StateCapture capture = state.capture()) {
      saved = StateDriver.input(capture.metadata(), StateDriver.write(capture));
    }
    state.restore(saved);
  }

  @Override
  public void close() {
    log.close();
  }
}
