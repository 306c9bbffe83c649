package sys.storage.raft.node.state;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.node.snapshot.SnapshotInput;
import sys.storage.raft.node.state.auth.PermissionChecker;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.state.session.Retention;

/**
 * The replicated state machine.
 *
 * <p>One thread applies entries and restores snapshots. Any thread may read and capture. A command
 * holds the write lock and a read holds the read lock, so a reader never sees a partly executed
 * command. A long read releases the lock between slices, and continues at the same revision.
 */
public final class KeyValueState implements StateMachine, AutoCloseable {

  static final List<Retention> LEVELS =
      List.of(
          Retention.OF_A_THOUSAND,
          Retention.OF_TWO_MINUTES,
          Retention.OF_TWO_MINUTES,
          Retention.OF_TWO_MINUTES,
          Retention.OF_TWO_MINUTES,
          Retention.OF_TWO_MINUTES,
          Retention.OF_TWO_MINUTES,
          Retention.OF_TWO_MINUTES);

  /** The feature level that adds leases and the commands of the etcd API. */
  public static final int LEVEL_OF_ETCD = 3;

  /** The feature level that adds users and roles. */
  public static final int LEVEL_OF_USERS = 4;

  /** The highest {@link #featureLevel} that this release supports. */
  public static final int HIGHEST_FEATURE_LEVEL = LEVELS.size();

  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private final RevisionSignal signal = new RevisionSignal();
  private final StoredData data;
  private final EntryExecutor executor;

  /** The lock guards this field and the next. The apply thread may read them without the lock. */
  private Keyspace keyspace;

  private SnapshotMetadata applied = SnapshotMetadata.NONE;

  /** This and the following fields are read without the lock, so a restore cannot block a read. */
  private volatile long revision;

  private volatile int featureLevel;
  private volatile long memoryBytes;
  private volatile PermissionChecker rights = PermissionChecker.OF_ALL;

  private volatile Lineage lineage = Lineage.NONE;

  /** Creates an empty state, for a process without a data directory. */
  public KeyValueState(HistoryLimits options) {
    this(options, StandbyStorage.inMemory(_ -> {}));
  }

  /** Creates an empty state. */
  public KeyValueState(HistoryLimits options, StandbyStorage storage) {
    this.data = new StoredData(options);
    this.executor = new EntryExecutor(data, storage);
    this.keyspace = data.keyspace();
    publish();
  }

  /** Executes all entries, which must be consecutive from {@code appliedIndex() + 1}. */
  public List<ApplyResult> apply(List<Entry> entries) {
    return apply(entries, Long.MAX_VALUE);
  }

  @Override
  public List<ApplyResult> apply(List<Entry> entries, long maxReplyBytes) {
    var results = new ArrayList<ApplyResult>(entries.size());
    long replyBytes = 0;
    for (Entry entry : entries) {
      byte[] reply = apply(entry);
      results.add(new ApplyResult(entry.index(), entry.term(), reply));
      replyBytes += reply.length;
      if (replyBytes > maxReplyBytes) {
        break;
      }
    }
    signal.reached(keyspace.revision());
    return results;
  }

  private byte[] apply(Entry entry) {
    SnapshotMetadata next = applied.after(entry);
    lock.writeLock().lock();
    try {
      byte[] reply = executor.execute(entry);
      applied = next;
      publish();
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Updates the fields that are read without the lock. */
  private void publish() {
    keyspace = data.keyspace();
    lineage = executor.lineage();
    revision = keyspace.revision();
    featureLevel = data.sessions().level();
    memoryBytes = keyspace.memoryBytes();
    rights = keyspace.rights();
  }

  /** Whether a snapshot is being loaded, which blocks readers. This method never blocks. */
  public boolean isRestoring() {
    return data.isReplacing();
  }

  /**
   * Replaces the whole state with a snapshot. Readers block meanwhile.
   *
   * @throws IOException if reading fails; the state is then lost, and the member must stop
   */
  @Override
  public void restore(SnapshotInput snapshot) throws IOException {
    lock.writeLock().lock();
    try {
      executor.restore(snapshot.body());
      applied = snapshot.metadata();
      publish();
    } finally {
      lock.writeLock().unlock();
    }
    signal.reached(keyspace.revision());
  }

  /**
   * Captures the current state without copying its keys. Only one capture may be open at a time.
   */
  @Override
  public StateCapture capture() {
    lock.writeLock().lock();
    try {
      keyspace.compactor().pin();
      var bytes = new ByteArrayOutputStream();
      data.sessions().write(new DataOutputStream(bytes));
      return new StateCapture(
          this,
          keyspace,
          applied,
          bytes.toByteArray(),
          SnapshotBody.version(featureLevel),
          executor);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Reads a captured keyspace under the read lock. Fails if the keyspace has been replaced. */
  <T> T reading(Keyspace captured, Supplier<T> read) throws IOException {
    lock.readLock().lock();
    try {
      if (keyspace != captured) {
        throw new IOException("the state was replaced while its snapshot was being written");
      }
      return read.get();
    } finally {
      lock.readLock().unlock();
    }
  }

  void release(Keyspace captured) {
    lock.writeLock().lock();
    try {
      captured.compactor().unpin();
    } finally {
      lock.writeLock().unlock();
    }
  }

  private <T> T read(Supplier<T> read) {
    lock.readLock().lock();
    try {
      return read.get();
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public long appliedIndex() {
    return read(() -> applied.index());
  }

  @Override
  public int featureLevel() {
    return featureLevel;
  }

  /** The history limits from the log, or this member's own limits until the log sets them. */
  public HistoryLimits historyLimits() {
    return read(() -> keyspace.compactor().reach().limits());
  }

  @Override
  public long revision() {
    return revision;
  }

  /** The cluster's role and epochs, as of the last applied entry. Never blocks. */
  public Lineage lineage() {
    return lineage;
  }

  /** The oldest revision that can be read. */
  public long oldestRevision() {
    return read(() -> keyspace.oldestRevision());
  }

  /** Number of keys. */
  public long size() {
    return read(() -> keyspace.size());
  }

  /** The off-heap memory of keys, values and history, as of the last entry. Never blocks. */
  @Override
  public long memoryBytes() {
    return memoryBytes;
  }

  @Override
  public StateHash hash() {
    return read(() -> new StateHash(keyspace.hash(), applied.index()));
  }

  public RevisionHash revisionHash() {
    return read(() -> new RevisionHash(keyspace.hash(), keyspace.revision()));
  }

  /** Reads a key at the newest revision. */
  public StateReadResult.Found<Optional<KeyValue>> get(Key key) {
    return read(
        () -> new StateReadResult.Found<>(keyspace.get(key), keyspace.revision(), applied.index()));
  }

  public StateReadResult<Optional<KeyValue>> get(Key key, long revision) {
    return read(() -> at(revision, () -> keyspace.get(key, revision)));
  }

  /** Reads one page of keys, in key order. A page ends early at {@link RangePage#MAX_BYTES}. */
  public StateReadResult<RangePage> range(RangeQuery query) {
    return RangeReader.read(query, this::slice);
  }

  /** Reads one slice of a range, at the newest revision if none is given. */
  StateReadResult<Keyspace.Slice> slice(RangeQuery query) {
    KeyRange range = query.prefix().map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    return slice(range, query.after(), query.revision(), query.limit());
  }

  /** Reads the slice of a range that follows {@code after}, by default at the newest revision. */
  StateReadResult<Keyspace.Slice> slice(
      KeyRange range, Optional<Key> after, OptionalLong revision, int limit) {
    return read(
        () -> {
          long at = revision.orElse(keyspace.revision());
          return at(at, () -> keyspace.scan(range, after, at, limit));
        });
  }

  /** Counts the keys in the slice of a range that follows {@code after}. */
  StateReadResult<Keyspace.Count> count(KeyRange range, Optional<Key> after, long revision) {
    return read(() -> at(revision, () -> keyspace.count(range, after, revision)));
  }

  /** Runs a read if the revision is readable. The caller must hold the lock. */
  private <T> StateReadResult<T> at(long revision, Supplier<T> read) {
    if (revision > keyspace.revision()) {
      return new StateReadResult.Future<>(revision, keyspace.revision());
    }
    if (revision < keyspace.oldestRevision()) {
      return new StateReadResult.Compacted<>(revision, keyspace.oldestRevision());
    }
    return new StateReadResult.Found<>(read.get(), revision, applied.index());
  }

  /**
   * Returns a batch of the changes from a revision on.
   *
   * @param prefix selects the keys; empty for all keys
   * @param fromRevision the first revision to include
   * @param maxBytes a soft size limit: once it is reached, the batch ends after the current
   *     revision
   */
  public ChangesResult changes(Optional<Key> prefix, long fromRevision, int maxBytes) {
    KeyRange range = prefix.map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    return changes(range, fromRevision, maxBytes, false);
  }

  /**
   * Returns a batch of the changes in a range; see {@link #changes(Optional, long, int)}.
   *
   * @param withBefore whether the events include the previous version of the key
   */
  public ChangesResult changes(
      KeyRange range, long fromRevision, int maxBytes, boolean withBefore) {
    return read(
        () ->
            fromRevision < keyspace.compactor().firstWatched()
                ? new ChangesResult.Compacted(keyspace.compactor().firstWatched())
                : keyspace.changes(range, fromRevision, maxBytes, withBefore));
  }

  /** The permissions of callers, as of the last applied entry. Never blocks. */
  public PermissionChecker rights() {
    return rights;
  }

  /** Requires that the caller has permission for all keys that are attached to a lease. */
  public void requireKeysOfLease(PermissionChecker.Use use, Caller caller, long id)
      throws EtcdFailure {
    lock.readLock().lock();
    try {
      keyspace.rights().requireAll(use, caller, from -> keyspace.leases().firstKey(id, from));
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Returns the granted TTL of each lease in seconds, by lease id. */
  public SortedMap<Long, Long> leases() {
    return read(() -> keyspace.leases().granted());
  }

  /** Returns the granted TTL of a lease in seconds, or empty if the lease does not exist. */
  public OptionalLong secondsOfLease(long id) {
    return read(() -> keyspace.leases().secondsOf(id));
  }

  /** Returns the first {@code limit} keys that are attached to a lease, in key order. */
  public List<Key> keysOfLease(long id, int limit) {
    return read(() -> keyspace.leases().keysOf(id, limit));
  }

  /** Waits until the state reaches a revision. Returns false if the timeout elapses first. */
  public boolean awaitRevision(long revision, Duration timeout) throws InterruptedException {
    return signal.await(revision, timeout);
  }

  /**
   * Calls the listener with the newest revision after each {@link #apply} or {@link #restore} that
   * changed the revision. The listener runs on the apply thread, so it must be quick and must not
   * throw. Closing the returned subscription removes the listener.
   */
  public Subscription onRevision(LongConsumer listener) {
    return signal.subscribe(listener);
  }

  /** A listener's registration. Closing it removes the listener. */
  @FunctionalInterface
  public interface Subscription extends AutoCloseable {
    @Override
    void close();
  }

  /** Frees the memory. No method may be called afterwards. */
  @Override
  public void close() {
    lock.writeLock().lock();
    try {
      executor.close();
    } finally {
      lock.writeLock().unlock();
    }
  }
}
