package sys.storage.raft.node.state.read;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Supplier;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.node.state.auth.PermissionChecker;
import sys.storage.raft.node.state.changes.ChangePosition;
import sys.storage.raft.node.state.changes.ChangeReader;
import sys.storage.raft.node.state.changes.ChangeSubscriptions;
import sys.storage.raft.node.state.changes.ChangesResult;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyRange;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.history.HistoryLimits;
import sys.storage.raft.node.state.history.HistoryPins;
import sys.storage.raft.node.state.history.HistoryRetention;
import sys.storage.raft.node.state.keyspace.Keyspace;
import sys.storage.raft.node.state.keyspace.LeaseJournal;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.state.settings.ClusterSecret;
import sys.storage.raft.node.state.settings.SkippedRevisions;

/**
 * What the APIs may do with the state: read and watch. Any thread may call these methods, but an
 * event loop may call only those that never block.
 */
public interface ReadableState {

  /** Reads of this state, which may decline to give a result. */
  @FunctionalInterface
  interface Reads<T, E extends Exception> {
    Optional<T> run() throws E;
  }

  /** The secret part of the key that signs tokens. Never blocks. */
  ClusterSecret secret();

  /** Runs several reads, between which no command is executed. */
  <T> T read(Supplier<T> read);

  /** Runs reads of this state, or returns empty if they would have to wait for a command. */
  <T, E extends Exception> Optional<T> readAtOnce(Reads<T, E> reads) throws E;

  long appliedIndex();

  int featureLevel();

  /** The history limits from the log, or this member's own limits until the log sets them. */
  HistoryLimits historyLimits();

  long revision();

  /** The cluster's role and epochs, as of the last applied entry. Never blocks. */
  Lineage lineage();

  /** The oldest revision that can be read. Never blocks. */
  long oldestRevision();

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

  StateHash hash();

  /**
   * The hash of the keys at the newest revision. Never blocks. Below {@link
   * FeatureLevel#HASHES_BY_REVISION}, the hash covers the whole state, as on members of earlier
   * releases.
   */
  RevisionHash revisionHash();

  /** Computes the hash of the keys at a revision, by reading all of them. */
  RevisionHash revisionHash(long revision) throws EtcdFailure;

  /** Reads a key at the newest revision. */
  StateReadResult.Found<Optional<KeyValue>> get(Key key);

  StateReadResult<Optional<KeyValue>> get(Key key, long revision);

  /** Reads one page of keys, in key order. A page ends early at {@link RangePage#MAX_BYTES}. */
  StateReadResult<RangePage> range(RangeQuery query);

  /** Reads the slice of a range that follows {@code after}, by default at the newest revision. */
  StateReadResult<Keyspace.Slice> slice(
      KeyRange range, Optional<Key> after, OptionalLong revision, int limit);

  /** Keeps a revision readable, by default the newest one. The caller must close the result. */
  StateReadResult<PinnedRevision> pin(OptionalLong revision);

  /** The oldest revision from which a new watch can start. */
  long firstWatched();

  /**
   * Keeps the changes from a revision on for a watch, which must close the pin.
   *
   * @param from empty for the next revision
   * @return a released pin if the revision is already compacted
   */
  HistoryPins.Pin pinChanges(OptionalLong from);

  /**
   * Returns a batch of the changes in a range; see {@link ChangeReader#read}.
   *
   * @param pin lets the reader see compacted changes that were kept for it
   */
  ChangesResult changes(
      KeyRange range, ChangePosition from, int maxBytes, boolean withBefore, HistoryPins.Pin pin);

  /** See {@link ChangeSubscriptions#add}. The caller must close the result. */
  ChangeSubscriptions.Subscription subscribe(Runnable wake);

  /**
   * Returns the last {@linkplain SkippedRevisions skipped revision}, if the history begins there.
   */
  OptionalLong lastSkipped();

  /** The permissions of callers, as of the last applied entry. Never blocks. */
  PermissionChecker rights();

  /** Requires that the caller has permission for all keys that are attached to a lease. */
  void requireKeysOfLease(PermissionChecker.Use use, Caller caller, long id) throws EtcdFailure;

  /** Returns the granted TTL of each lease in seconds, by lease id. */
  SortedMap<Long, Long> leases();

  /** Returns the leases that were granted or revoked after a position. */
  LeaseJournal.Changes leaseChanges(LeaseJournal.Position since);

  /**
   * Returns the granted TTL of a lease in seconds, or empty if the lease does not exist. Never
   * blocks, because Raft's event loop completes a renewal, and must not wait for a long command.
   */
  OptionalLong secondsOfLease(long id);

  /** Returns the next {@code limit} keys that are attached to a lease, in key order. */
  List<Key> keysOfLease(long id, Optional<Key> after, int limit);

  /** Returns the number of leases. Never blocks. */
  int leaseCount();

  /** Waits until the state reaches a revision. Returns false if the timeout elapses first. */
  boolean awaitRevision(long revision, Duration timeout) throws InterruptedException;
}
