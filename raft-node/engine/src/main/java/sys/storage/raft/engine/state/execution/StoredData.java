package sys.storage.raft.engine.state.execution;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.execution.session.Retention;
import sys.storage.raft.engine.state.execution.session.SessionTable;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;

/**
 * The part of the replicated state that is the same on a primary and on its standbys: keys, leases,
 * users, client sessions and the feature level. Not thread-safe.
 */
public final class StoredData implements AutoCloseable {

  private final HistoryLimits options;
  private final HistoryRetention retention;
  private final DeduplicatingExecutor sessions =
      new DeduplicatingExecutor(new SessionTable(Retention.BY_LEVEL));
  private Keyspace keyspace;
  private long putsBeforeSnapshot;

  public StoredData(HistoryLimits options, HistoryRetention retention) {
    this.retention = retention;
    this.options = options;
    this.keyspace = new Keyspace(options, retention);
  }

  /** The current keyspace. {@link #replace} and skipping revisions both create a new object. */
  public Keyspace keyspace() {
    return keyspace;
  }

  public long puts() {
    return putsBeforeSnapshot + keyspace.puts();
  }

  public DeduplicatingExecutor sessions() {
    return sessions;
  }

  /**
   * Executes a client's command.
   *
   * @param clockMillis the current time on the clock that is used to expire client sessions and
   *     history
   */
  byte[] execute(Entry entry, long clockMillis) {
    keyspace.compactor().retained().setClock(clockMillis);
    return sessions.execute(entry.payload(), clockMillis, keyspace);
  }

  void apply(ReplicatedSettings rules) {
    sessions.raiseLevel(rules.level());
    keyspace = keyspace.goingOnBy(rules);
  }

  /**
   * Skips the revisions that another cluster may have used (rule 22 in docs/internals/protocol.md).
   */
  void skipRevisions(long wallNanos) {
    HistoryLimits limits = keyspace.compactor().reach().limits();
    apply(
        new ReplicatedSettings(
            sessions.level(), limits, ReplicatedSettings.usedRevisionsAt(wallNanos)));
  }

  /**
   * Loads the body of a snapshot, up to the end of its keys.
   *
   * @throws IOException when the body cannot be read; the data is then lost
   */
  SnapshotBody.Head replace(DataInputStream body) throws IOException {
    putsBeforeSnapshot = puts();
    keyspace.close(); // Closed first, so that only one keyspace is in memory at a time.
    SnapshotBody.Head head = SnapshotBody.readHead(body, options);
    keyspace = SnapshotBody.readKeyspace(head, body, retention);
    sessions.read(new DataInputStream(new ByteArrayInputStream(head.sessions())));
    return head;
  }

  @Override
  public void close() {
    keyspace.close();
  }
}
