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
import sys.storage.raft.node.state.auth.Rights;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.lineage.Lineage;
import sys.storage.raft.node.state.session.Retention;

/**
 * The replicated state machine.
 *
 * <p>Threads: one thread applies and restores; any thread reads and captures. A reader sees the
 * state between two commands, never the half of one: a command holds the lock for writing, a read
 * holds it for reading, and a long read lets go of it between slices and goes on at the same
 * revision.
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
          Retention.OF_TWO_MINUTES);

  /** From this level on there are leases, and commands of the etcd API. */
  public static final int LEVEL_OF_ETCD = 3;

  /** From this level on there are users and roles. */
  public static final int LEVEL_OF_USERS = 4;

  /** The highest {@link #featureLevel} that this program knows. */
  public static final int HIGHEST_FEATURE_LEVEL = LEVELS.size();

  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private final RevisionSignal signal = new RevisionSignal();
  private final StoredData data;
  private final EntryExecutor executor;

  /** Guarded by the lock, as is all that follows; the apply thread reads without it. */
  private Keyspace keyspace;

  private SnapshotMetadata applied = SnapshotMetadata.NONE;

  /** Figures of the last entry, not guarded: threads that must never wait for a restore ask. */
  private volatile long revision;

  private volatile int featureLevel;
  private volatile long memoryBytes;
  private volatile Rights rights = Rights.OF_ALL;

  private volatile Lineage lineage = Lineage.NONE;

  /** The state before the first entry, for a process without a data directory. */
  public KeyValueState(StateOptions options) {
    this(options, StandbyStorage.inMemory(_ -> {}));
  }

  /** The state before the first entry. */
  public KeyValueState(StateOptions options, StandbyStorage storage) {
    this.data = new StoredData(options);
    this.executor = new EntryExecutor(data, storage);
    this.keyspace = data.keyspace();
    publish();
  }

  /**
   * Executes committed entries.
   *
   * @param entries consecutive, from {@code appliedIndex() + 1}
   * @return one result for each entry, in order
   * @throws IllegalStateException when an entry does not follow the one applied last
   */
  @Override
  public List<ApplyResult> apply(List<Entry> entries) {
    var results = new ArrayList<ApplyResult>(entries.size());
    for (Entry entry : entries) {
      results.add(new ApplyResult(entry.index(), entry.term(), apply(entry)));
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

  /** Makes figures known that are read without the lock. */
  private void publish() {
    keyspace = data.keyspace();
    lineage = executor.lineage();
    revision = keyspace.revision();
    featureLevel = data.sessions().level();
    memoryBytes = keyspace.memoryBytes();
    rights = keyspace.rights();
  }

  /** Whether a snapshot takes the place of the state now, so that readers wait. Never waits. */
  public boolean isRestoring() {
    return data.isReplacing();
  }

  /**
   * Replaces the whole state by a snapshot. Readers wait meanwhile.
   *
   * @throws IOException when it cannot be read; the state is then lost, and the node must stop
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

  /** Takes hold of the state as it is now, at once. Only one capture at a time is open. */
  @Override
  public StateCapture capture() {
    lock.writeLock().lock();
    try {
      keyspace.horizon().pin();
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

  /** Reads a captured state. */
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
      captured.horizon().unpin();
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
    return read(applied::index);
  }

  @Override
  public int featureLevel() {
    return featureLevel;
  }

  /** How much history is kept: what the log says, or this process before it does. */
  public StateOptions historyLimits() {
    return read(() -> keyspace.horizon().reach().limits());
  }

  @Override
  public long revision() {
    return revision;
  }

  /** The cluster's role and epochs, as of the last entry. Never waits. */
  public Lineage lineage() {
    return lineage;
  }

  /** The oldest revision that can be read. */
  public long oldestRevision() {
    return read(keyspace::oldestRevision);
  }

  /** Number of keys. */
  public long size() {
    return read(keyspace::size);
  }

  /**
   * Memory outside the heap that keys, values and history take, as of the last entry. Never waits.
   */
  @Override
  public long memoryBytes() {
    return memoryBytes;
  }

  @Override
  public StateHash hash() {
    return read(() -> new StateHash(keyspace.hash(), applied.index()));
  }

  /** The newest value. */
  public Read.Found<Optional<KeyValue>> get(Key key) {
    return read(() -> new Read.Found<>(keyspace.get(key), keyspace.revision(), applied.index()));
  }

  public Read<Optional<KeyValue>> get(Key key, long revision) {
    return read(() -> at(revision, () -> keyspace.get(key, revision)));
  }

  /** Some keys in order. A page ends early when it has {@link Page#MAX_BYTES}. */
  public Read<Page> range(RangeQuery query) {
    return RangeReader.read(query, this::slice);
  }

  /** One slice of a range, at the newest revision if none is given. */
  Read<Keyspace.Slice> slice(RangeQuery query) {
    KeyRange range = query.prefix().map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    return slice(range, query.after(), query.revision(), query.limit());
  }

  /** Some keys of a range greater than {@code after}, at the newest revision if none is given. */
  Read<Keyspace.Slice> slice(
      KeyRange range, Optional<Key> after, OptionalLong revision, int limit) {
    return read(
        () -> {
          long at = revision.orElse(keyspace.revision());
          return at(at, () -> keyspace.scan(range, after, at, limit));
        });
  }

  /** Counts some keys of a range greater than {@code after}. */
  Read<Keyspace.Count> count(KeyRange range, Optional<Key> after, long revision) {
    return read(() -> at(revision, () -> keyspace.count(range, after, revision)));
  }

  /** Holds the lock already. */
  private <T> Read<T> at(long revision, Supplier<T> read) {
    if (revision > keyspace.revision()) {
      return new Read.Future<>(revision, keyspace.revision());
    }
    if (revision < keyspace.oldestRevision()) {
      return new Read.Compacted<>(revision, keyspace.oldestRevision());
    }
    return new Read.Found<>(read.get(), revision, applied.index());
  }

  /**
   * What happened.
   *
   * @param prefix of the keys to look at; empty for all
   * @param fromRevision the first revision to look at
   * @param maxBytes the answer ends with the revision that reaches this size
   */
  public Changes changes(Optional<Key> prefix, long fromRevision, int maxBytes) {
    KeyRange range = prefix.map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    return changes(range, fromRevision, maxBytes, false);
  }

  /**
   * What happened in a range; see {@link #changes(Optional, long, int)}.
   *
   * @param withBefore whether the events tell what was replaced
   */
  public Changes changes(KeyRange range, long fromRevision, int maxBytes, boolean withBefore) {
    return read(
        () ->
            fromRevision < keyspace.horizon().firstWatched()
                ? new Changes.Compacted(keyspace.horizon().firstWatched())
                : keyspace.changes(range, fromRevision, maxBytes, withBefore));
  }

  /** What callers may do, as of the last entry. Never waits. */
  public Rights rights() {
    return rights;
  }

  /** Requires a caller that may use all keys that end with a lease. */
  public void requireKeysOfLease(Rights.Use use, Caller caller, long id) throws EtcdFailure {
    lock.readLock().lock();
    try {
      keyspace.rights().requireAll(use, caller, from -> keyspace.leases().firstKey(id, from));
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The leases that were granted, by id, each with its seconds. */
  public SortedMap<Long, Long> leases() {
    return read(() -> keyspace.leases().granted());
  }

  /** The seconds for which a lease was granted; empty when there is none. */
  public OptionalLong secondsOfLease(long id) {
    return read(() -> keyspace.leases().secondsOf(id));
  }

  /** Some keys that end with a lease, in order. */
  public List<Key> keysOfLease(long id, int limit) {
    return read(() -> keyspace.leases().keysOf(id, limit));
  }

  /**
   * Waits for a revision to exist.
   *
   * @return whether it does
   */
  public boolean awaitRevision(long revision, Duration timeout) throws InterruptedException {
    return signal.await(revision, timeout);
  }

  /**
   * Calls the listener with the newest revision after each {@link #apply} and {@link #restore} that
   * changed it, on the apply thread: it must be quick and must not throw.
   *
   * @return closing it ends the calls
   */
  public Subscription onRevision(LongConsumer listener) {
    return signal.subscribe(listener);
  }

  /** Ends the calls of a listener. */
  @FunctionalInterface
  public interface Subscription extends AutoCloseable {
    @Override
    void close();
  }

  /** Frees the memory. Nothing may be called afterwards. */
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
