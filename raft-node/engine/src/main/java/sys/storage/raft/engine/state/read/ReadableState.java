package sys.storage.raft.engine.state.read;

import java.time.Duration;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.execution.session.RecentSessions;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.standby.lineage.Lineage;

/**
 * What the APIs may do with the state: read and watch. This interface adds the state's status,
 * sizes and hashes to its parts. A class that needs only one part takes that part's interface.
 *
 * <p>Any thread may call these methods, but an event loop may call only those that never block.
 */
public interface ReadableState extends ReadableKeys, ReadableChanges, ReadableLeases {

  long appliedIndex();

  int featureLevel();

  /** The history limits from the log, or this member's own limits until the log sets them. */
  HistoryLimits historyLimits();

  /** The cluster's role and epochs, as of the last applied entry. Never blocks. */
  Lineage lineage();

  /**
   * The time since the oldest readable revision was written, or less if that is not known. Never
   * blocks.
   */
  Duration oldestRevisionAge();

  /** The off-heap memory of the whole history. Never blocks. */
  long historyBytes();

  /** Number of keys. Never blocks. */
  long size();

  /** The number of puts that this process has executed. Never blocks. */
  long puts();

  /**
   * The off-heap memory of keys, values and history. Excludes the history that is kept only for
   * {@link HistoryPins} or by the {@link HistoryRetention}, because that history gives way to new
   * data. Never blocks.
   */
  long memoryBytes();

  /** The quotas and their counters. Never blocks. */
  Quotas quotas();

  StateHash hash();

  /** The hash of the keys at the newest revision. Never blocks. */
  RevisionHash revisionHash();

  /** Computes the hash of the keys at a revision, by reading all of them. */
  RevisionHash revisionHash(long revision) throws EtcdFailure;

  /** Returns who holds the sessions of the HTTP API. Never blocks. */
  RecentSessions recentSessions();
}
