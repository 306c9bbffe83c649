package sys.storage.raft.engine.state.format;

import com.google.common.collect.Maps;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.execution.session.Retention;
import sys.storage.raft.engine.state.execution.session.SessionTable;
import sys.storage.raft.engine.state.keyspace.HistoryCompactor;
import sys.storage.raft.engine.state.keyspace.Leases;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.RetainedHistory;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.standby.lineage.EtcdSource;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.storage.snapshot.SnapshotBodyWriter;

/**
 * Data imported from another store, which can be written as the body of a snapshot. Consists of
 * keys, leases and users, without history.
 *
 * @param revision the newest revision; no key has a greater one
 * @param leases the granted TTL in seconds, by lease id
 */
public record ImportedState(
    long revision, Accounts accounts, SortedMap<Long, Long> leases, Keys keys)
    implements SnapshotBodyWriter {

  /** Receives keys in ascending order. */
  @FunctionalInterface
  public interface Sink {
    void add(KeyValue keyValue) throws IOException;
  }

  /** Supplies each key exactly once. */
  @FunctionalInterface
  public interface Keys {
    void forEach(Sink sink) throws IOException;
  }

  @Override
  public void writeTo(DataOutputStream body) throws IOException {
    write(body, Lineage.NONE);
  }

  /** Writes the body for a standby that follows an etcd. */
  public void writeTo(DataOutputStream body, EtcdSource source) throws IOException {
    write(body, Lineage.NONE.with(source));
  }

  private void write(DataOutputStream body, Lineage lineage) throws IOException {
    var reach =
        new HistoryCompactor.Reach(
            revision, revision, HistoryLimits.DEFAULTS, true, OptionalLong.of(revision));
    SnapshotBody.Writer out =
        start(body, FeatureLevel.HIGHEST, reach, RetainedHistory.Saved.from(revision), lineage);
    keys.forEach(out::key);
    out.end(Optional.empty());
  }

  /**
   * Writes the head, the users and the leases. The caller adds the changes after {@code
   * retained.first()}, the keys and the end.
   */
  public SnapshotBody.Writer start(
      DataOutputStream body,
      int level,
      HistoryCompactor.Reach reach,
      RetainedHistory.Saved retained,
      Lineage lineage)
      throws IOException {
    var table = new SessionTable(Retention.BY_LEVEL);
    table.raise(level);
    var sessions = new ByteArrayOutputStream();
    table.writeTo(new DataOutputStream(sessions));

    var out = new SnapshotBody.Writer(body, SnapshotBody.version(level));
    out.start(
        revision,
        reach,
        retained,
        retained.first() + 1,
        sessions.toByteArray(),
        lineage,
        ClusterSecret.NONE);
    out.accounts(accounts);
    out.leases(Maps.transformValues(leases, Leases.Lease::new));
    return out;
  }
}
