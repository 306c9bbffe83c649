package sys.storage.raft.node.state;

import com.google.common.annotations.VisibleForTesting;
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
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.node.snapshot.SnapshotInput;
import sys.storage.raft.node.state.auth.PermissionChecker;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.state.command.KeyValue;
import sys.storage.raft.node.state.lineage.Lineage;

/**
 * The replicated state machine.
 *
 * <p>One thread applies entries and restores snapshots. Any thread may read and capture. A command
 * holds the write lock and a read holds the read lock, so a reader never sees a partly executed
 * command. A long read releases the lock between slices, and continues at the same revision.
 *
 * <p>An event loop may call only the methods that never block; see {@link StateLock}.
 */
public final class KeyValueState implements StateMachine, AutoCloseable {

  private final StateLock lock = new StateLock();
  private final LongReads longReads = new LongReads();
  private final RevisionSignal signal = new RevisionSignal();
  private final HistoryPins pins;
  private final ChangeSubscriptions subscriptions;
  private final StoredData data;
  private final EntryExecutor executor;

  /** The lock guards this field and the next. The apply thread may read them without the lock. */
  private Keyspace keyspace;

  private SnapshotMetadata applied = SnapshotMetadata.NONE;

  private volatile Summary summary;

  /** What is read without the lock. All components describe the state after the same entry. */
  private record Summary(
      long appliedIndex,
      long revision,
      long oldestRevision,
      long size,
      long puts,
      long hash,
      long keysHash,
      int featureLevel,
      long memoryBytes,
      boolean hasSurplus,
      int leaseCount,
      Leases leases,
      PermissionChecker rights,
      Lineage lineage,
      ClusterSecret secret) {}

  /** Creates an empty state, for a process without a data directory. */
  public KeyValueState(HistoryLimits options) {
    this(options, StandbyStorage.inMemory(_ -> {}));
  }

  /** Creates an empty state, for a process without a memory limit. */
  public KeyValueState(HistoryLimits options, StandbyStorage storage) {
    this(options, storage, HistoryPins.Limits.DEFAULTS);
  }

  /** Creates an empty state. */
  public KeyValueState(HistoryLimits options, StandbyStorage storage, HistoryPins.Limits pinned) {
    this.pins = new HistoryPins(pinned);
    this.subscriptions = new ChangeSubscriptions(pins);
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
    return apply(entries, maxReplyBytes, true);
  }

  @Override
  public List<ApplyResult> applyAtOnce(List<Entry> entries, long maxReplyBytes) {
    return apply(entries, maxReplyBytes, false);
  }

  private List<ApplyResult> apply(List<Entry> entries, long maxReplyBytes, boolean mayWait) {
    var results = new ArrayList<ApplyResult>(entries.size());
    long replyBytes = 0;
    Keyspace before = keyspace;
    for (Entry entry : entries) {
      if (mayWait) {
        lock.lockWrite();
      } else if (!lock.tryLockWrite()) {
        break;
      }
      byte[] reply;
      try {
        reply = execute(entry);
      } finally {
        lock.unlockWrite();
      }
      results.add(new ApplyResult(entry.index(), entry.term(), reply));
      replyBytes += reply.length;
      if (replyBytes > maxReplyBytes) {
        break;
      }
    }
    announce(keyspace != before);
    return results;
  }

  private byte[] execute(Entry entry) {
    SnapshotMetadata next = applied.after(entry);
    try {
      byte[] reply = executor.execute(entry);
      applied = next;
      publish();
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Updates the summary. The caller must hold the write lock. */
  private void publish() {
    keyspace = data.keyspace();
    keyspace.compactor().keepFor(pins);
    long surplusBytes = keyspace.compactor().surplusBytes();
    summary =
        new Summary(
            applied.index(),
            keyspace.revision(),
            keyspace.oldestRevision(),
            keyspace.size(),
            data.puts(),
            keyspace.hash(),
            keyspace.keysHash(),
            data.sessions().level(),
            keyspace.memoryBytes() - surplusBytes,
            surplusBytes > 0,
            keyspace.leases().count(),
            keyspace.leases(),
            keyspace.rights(),
            executor.lineage(),
            executor.secret());
  }

  /** The secret part of the key that signs tokens. Never blocks. */
  public ClusterSecret secret() {
    return summary.secret();
  }

  /**
   * Replaces the whole state with a snapshot. Readers block meanwhile.
   *
   * @throws IOException if reading fails; the state is then lost, and the member must stop
   */
  @Override
  public void restore(SnapshotInput snapshot) throws IOException {
    lock.lockWrite();
    try {
      executor.restore(snapshot.body());
      applied = snapshot.metadata();
      publish();
    } finally {
      lock.unlockWrite();
    }
    announce(true);
  }

  private void announce(boolean replaced) {
    subscriptions.dispatch(keyspace, replaced);
    signal.reached(keyspace.revision());
  }

  /**
   * Captures the current state without copying its keys. Only one capture may be open at a time.
   */
  @Override
  public StateCapture capture() {
    return captureWith(
        compactor -> {
          compactor.pin();
          return Optional.empty();
        });
  }

  @Override
  public StateCapture captureForClient() {
    return captureWith(compactor -> Optional.of(pins.add(compactor.firstWatched())));
  }

  private StateCapture captureWith(
      Function<HistoryCompactor, Optional<HistoryPins.Pin>> keepHistory) {
    lock.lockWrite();
    try {
      var bytes = new ByteArrayOutputStream();
      data.sessions().write(new DataOutputStream(bytes));
      return new StateCapture(
          this,
          keyspace,
          applied,
          bytes.toByteArray(),
          // A standby has its own secret, even while its primary is at a lower level.
          SnapshotBody.version(
              secret().exists() ? FeatureLevel.CLUSTER_SECRET.number() : featureLevel()),
          executor,
          keepHistory.apply(keyspace.compactor()));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    } finally {
      lock.unlockWrite();
    }
  }

  /**
   * Reads a captured keyspace under the read lock. Fails if the keyspace has been replaced, or the
   * pin has been released.
   */
  <T> T reading(Keyspace captured, Optional<HistoryPins.Pin> pin, Supplier<T> read)
      throws IOException {
    lock.lockRead();
    try {
      if (keyspace != captured) {
        throw new IOException("the state was replaced while its snapshot was being written");
      }
      if (pin.filter(HistoryPins.Pin::isReleased).isPresent()) {
        throw new IOException(
            "too much was written while the snapshot was being read from memory: read it faster, or from another member");
      }
      return read.get();
    } finally {
      lock.unlockRead();
    }
  }

  void release(Keyspace captured) {
    lock.lockWrite();
    try {
      captured.compactor().unpin();
      if (captured == keyspace) {
        publish();
      }
    } finally {
      lock.unlockWrite();
    }
  }

  private <T> T read(Supplier<T> read) {
    lock.lockRead();
    try {
      return read.get();
    } finally {
      lock.unlockRead();
    }
  }

  /**
   * Reads one slice of a range or of the history.
   *
   * @param isLong whether the slice is part of a {@linkplain LongReads long read}
   */
  <T> T readSlice(boolean isLong, Function<Keyspace, T> slice) {
    return isLong ? longReads.inTurn(() -> read(slice)) : read(slice);
  }

  <T> T read(Function<Keyspace, T> read) {
    return read(() -> read.apply(keyspace));
  }

  /** Reads of this state, which may decline to give a result. */
  @FunctionalInterface
  public interface Reads<T, E extends Exception> {
    Optional<T> run() throws E;
  }

  /** Runs reads of this state, or returns empty if they would have to wait for a command. */
  public <T, E extends Exception> Optional<T> readAtOnce(Reads<T, E> reads) throws E {
    if (!lock.tryLockRead()) {
      return Optional.empty();
    }
    try {
      return reads.run();
    } finally {
      lock.unlockRead();
    }
  }

  @VisibleForTesting
  StateLock lock() {
    return lock;
  }

  @Override
  public long appliedIndex() {
    return summary.appliedIndex();
  }

  @Override
  public int featureLevel() {
    return summary.featureLevel();
  }

  /** The history limits from the log, or this member's own limits until the log sets them. */
  public HistoryLimits historyLimits() {
    return read(() -> keyspace.compactor().reach().limits());
  }

  @Override
  public long revision() {
    return summary.revision();
  }

  /** The cluster's role and epochs, as of the last applied entry. Never blocks. */
  public Lineage lineage() {
    return summary.lineage();
  }

  /** The oldest revision that can be read. Never blocks. */
  public long oldestRevision() {
    return summary.oldestRevision();
  }

  /** Number of keys. Never blocks. */
  public long size() {
    return summary.size();
  }

  /** The number of puts that this process has executed. Never blocks. */
  public long puts() {
    return summary.puts();
  }

  /**
   * The off-heap memory of keys, values and history. Excludes the history that is kept only for
   * {@link HistoryPins}, because that history gives way to new data. Never blocks.
   */
  @Override
  public long memoryBytes() {
    return summary.memoryBytes();
  }

  @Override
  public void reclaimMemory() {
    boolean more = summary.hasSurplus();
    while (more) {
      lock.lockWrite();
      try {
        more = keyspace.compactor().discardSlice();
        publish();
      } finally {
        lock.unlockWrite();
      }
    }
  }

  @Override
  public StateHash hash() {
    Summary now = summary;
    return new StateHash(now.hash(), now.appliedIndex());
  }

  /**
   * The hash of the keys at the newest revision. Never blocks. Below {@link
   * FeatureLevel#HASHES_BY_REVISION}, the hash covers the whole state, as on members of earlier
   * releases.
   */
  public RevisionHash revisionHash() {
    Summary now = summary;
    boolean keysOnly = FeatureLevel.HASHES_BY_REVISION.isActiveAt(now.featureLevel());
    return new RevisionHash(keysOnly ? now.keysHash() : now.hash(), now.revision());
  }

  /** Computes the hash of the keys at a revision, by reading all of them. */
  public RevisionHash revisionHash(long revision) throws EtcdFailure {
    try (PinnedRevision pinned = EtcdRangeReader.found(pin(OptionalLong.of(revision)))) {
      return new RevisionHash(pinned.keysHash(), revision);
    }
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
    return readSlice(
        after.isPresent(),
        _ -> {
          long at = revision.orElse(keyspace.revision());
          return at(at, () -> keyspace.scan(range, after, at, limit));
        });
  }

  /** Keeps a revision readable, by default the newest one. The caller must close the result. */
  StateReadResult<PinnedRevision> pin(OptionalLong revision) {
    return read(
        () -> {
          long at = revision.orElse(keyspace.revision());
          return at(at, () -> new PinnedRevision(this, at, pins.add(at + 1)));
        });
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

  /** The oldest revision from which a new watch can start. */
  public long firstWatched() {
    return read(() -> keyspace.compactor().firstWatched());
  }

  /**
   * Keeps the changes from a revision on for a watch, which must close the pin.
   *
   * @param from empty for the next revision
   * @return a released pin if the revision is already compacted
   */
  public HistoryPins.Pin pinChanges(OptionalLong from) {
    return read(
        () -> {
          long first = from.orElse(keyspace.revision() + 1);
          return first < keyspace.compactor().firstWatched() ? pins.released() : pins.add(first);
        });
  }

  /**
   * Returns a batch of the changes in a range; see {@link ChangeReader#read}.
   *
   * @param pin lets the reader see compacted changes that were kept for it
   */
  public ChangesResult changes(
      KeyRange range, ChangePosition from, int maxBytes, boolean withBefore, HistoryPins.Pin pin) {
    return readSlice(
        from.isWithinRevision() || revision() - from.revision() >= History.SLICE_CHANGES,
        _ -> {
          long first = keyspace.compactor().firstWatched();
          boolean kept =
              from.revision() >= Math.min(first, pin.revision())
                  && from.revision() > keyspace.history().forgotten();
          return kept
              ? ChangeReader.read(keyspace, range, from, maxBytes, withBefore)
              : new ChangesResult.Compacted(first);
        });
  }

  /** See {@link ChangeSubscriptions#add}. The caller must close the result. */
  public ChangeSubscriptions.Subscription subscribe(Runnable wake) {
    return subscriptions.add(wake);
  }

  /**
   * Returns the last {@linkplain SkippedRevisions skipped revision}, if the history begins there.
   */
  public OptionalLong lastSkipped() {
    return read(() -> keyspace.history().passed());
  }

  /** The permissions of callers, as of the last applied entry. Never blocks. */
  public PermissionChecker rights() {
    return summary.rights();
  }

  /** Requires that the caller has permission for all keys that are attached to a lease. */
  public void requireKeysOfLease(PermissionChecker.Use use, Caller caller, long id)
      throws EtcdFailure {
    lock.lockRead();
    try {
      keyspace.rights().requireAll(use, caller, from -> keyspace.leases().firstKey(id, from));
    } finally {
      lock.unlockRead();
    }
  }

  /** Returns the granted TTL of each lease in seconds, by lease id. */
  public SortedMap<Long, Long> leases() {
    return read(() -> keyspace.leases().granted());
  }

  /**
   * Returns the granted TTL of a lease in seconds, or empty if the lease does not exist. Never
   * blocks, because Raft's event loop completes a renewal, and must not wait for a long command.
   */
  public OptionalLong secondsOfLease(long id) {
    return summary.leases().secondsOf(id);
  }

  /** Returns the next {@code limit} keys that are attached to a lease, in key order. */
  public List<Key> keysOfLease(long id, Optional<Key> after, int limit) {
    return read(() -> keyspace.leases().keysOf(id, after, limit));
  }

  /** Returns the number of leases. Never blocks. */
  public int leaseCount() {
    return summary.leaseCount();
  }

  /** Waits until the state reaches a revision. Returns false if the timeout elapses first. */
  public boolean awaitRevision(long revision, Duration timeout) throws InterruptedException {
    return signal.await(revision, timeout);
  }

  /** Frees the memory. No method may be called afterwards. */
  @Override
  public void close() {
    lock.lockWrite();
    try {
      executor.close();
    } finally {
      lock.unlockWrite();
    }
  }
}
