package sys.storage.raft.engine.state;

import com.google.common.annotations.VisibleForTesting;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.resources.fairness.Ledger;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.execution.EntryExecutor;
import sys.storage.raft.engine.state.execution.StoredData;
import sys.storage.raft.engine.state.execution.session.RecentSessions;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.LeaseJournal;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;
import sys.storage.raft.engine.state.keyspace.Leases;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangeReader;
import sys.storage.raft.engine.state.keyspace.changes.ChangeSubscriptions;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.changes.RevisionSignal;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.keyspace.history.Timeline;
import sys.storage.raft.engine.state.keyspace.quota.Quotas;
import sys.storage.raft.engine.state.read.LongReads;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.RangeReader;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.read.RevisionHash;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

/**
 * The replicated state machine.
 *
 * <p>One thread applies entries and restores snapshots. Any thread may read and capture. A command
 * holds the write lock and a read holds the read lock, so a reader never sees a partly executed
 * command. A long read releases the lock between slices, and continues at the same revision.
 *
 * <p>An event loop may call only the methods that never block; see {@link StateLock}.
 */
public final class KeyValueState implements StateMachine, ReadableState, AutoCloseable {

  /** The caller of {@link #reclaimMemory} has other duties, so one call frees only this much. */
  private static final int RECLAIMED_SLICES = 2048;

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

  /** Guarded by the lock. Absent until {@link #startTimeline}. */
  private Timeline.@Nullable Recorder times;

  private volatile Summary summary;

  private volatile boolean authRequired;

  /** The revision at the last call of {@link #reclaimMemory}. */
  private volatile long reclaimedRevision;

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
      long retainedBytes,
      long historyBytes,
      OptionalLong oldestNanos,
      boolean hasSurplus,
      int leaseCount,
      Leases leases,
      PermissionChecker rights,
      Quotas quotas,
      Lineage lineage,
      ClusterSecret secret) {}

  /** Creates an empty state, for a process without a data directory. */
  public KeyValueState(HistoryLimits options) {
    this(options, StandbyStorage.inMemory(_ -> {}));
  }

  /** Creates an empty state, for a process without a memory limit. */
  public KeyValueState(HistoryLimits options, StandbyStorage storage) {
    this(options, storage, HistoryPins.Limits.DEFAULTS, HistoryRetention.NONE);
  }

  /** Creates an empty state. */
  public KeyValueState(
      HistoryLimits options,
      StandbyStorage storage,
      HistoryPins.Limits pinned,
      HistoryRetention retention) {
    this.pins = new HistoryPins(pinned);
    this.subscriptions = new ChangeSubscriptions(pins);
    this.data = new StoredData(options, retention);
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
      Keyspace before = keyspace;
      applied = next;
      publish();
      if (times != null) {
        times = keyspace == before ? times : times.restartedAt(keyspace.revision());
        times.applied(entry, keyspace.revision(), keyspace.oldestRevision());
      }
      return reply;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Updates the summary. The caller must hold the write lock. */
  private void publish() {
    keyspace = data.keyspace();
    keyspace.compactor().keepFor(pins);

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
            keyspace.memoryBytes() - keyspace.compactor().dispensableBytes(),
            keyspace.compactor().retainedBytes(),
            keyspace.history().memoryBytes(),
            keyspace.compactor().retained().oldestNanos(),
            keyspace.compactor().surplusBytes() > 0,
            keyspace.leases().count(),
            keyspace.leases(),
            keyspace.rights(),
            keyspace.quotas(),
            executor.lineage(),
            executor.secret());
  }

  @Override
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
      times = times == null ? null : times.restartedAt(keyspace.revision());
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
    return capture(Long.MAX_VALUE);
  }

  @Override
  public StateCapture capture(long roomBytes) {
    return captureWith(
        roomBytes,
        first -> {
          keyspace.compactor().pin(first);
          return Optional.empty();
        });
  }

  @Override
  public StateCapture captureForClient() {
    return captureWith(0, first -> Optional.of(pins.add(first)));
  }

  private StateCapture captureWith(
      long roomBytes, LongFunction<Optional<HistoryPins.Pin>> keepHistory) {
    lock.lockWrite();
    try {
      var bytes = new ByteArrayOutputStream();
      data.sessions().write(new DataOutputStream(bytes));
      // A standby has its own secret, even while its primary is at a lower level.
      int secretLevel = secret().exists() ? FeatureLevel.CLUSTER_SECRET.number() : 0;
      int version = SnapshotBody.version(Math.max(secretLevel, featureLevel()));
      long firstChanged = SnapshotBody.firstChanged(version, keyspace, roomBytes);
      return new StateCapture(
          this,
          keyspace,
          applied,
          bytes.toByteArray(),
          version,
          firstChanged,
          executor,
          keepHistory.apply(firstChanged));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    } finally {
      lock.unlockWrite();
    }
  }

  /**
   * Reads a captured keyspace under the read lock. Fails if the captured revision can no longer be
   * read.
   */
  <T> T reading(Keyspace captured, long revision, Optional<HistoryPins.Pin> pin, Supplier<T> read)
      throws IOException {
    lock.lockRead();
    try {
      if (keyspace != captured) {
        throw new OutdatedCaptureException(
            "the state was replaced while its snapshot was being written");
      }
      if (keyspace.history().lastOmission() > revision) {
        throw new OutdatedCaptureException(
            "a large deletion freed keys while their snapshot was being written: try again");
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

  @Override
  public <T> T read(Supplier<T> read) {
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
    Supplier<T> ofKeyspace = () -> slice.apply(keyspace);
    return isLong ? longReads.inTurn(() -> read(ofKeyspace)) : read(ofKeyspace);
  }

  @Override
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

  @Override
  public HistoryLimits historyLimits() {
    return read(() -> keyspace.compactor().reach().limits());
  }

  @Override
  public long revision() {
    return summary.revision();
  }

  @Override
  public Lineage lineage() {
    return summary.lineage();
  }

  @Override
  public long oldestRevision() {
    return summary.oldestRevision();
  }

  @Override
  public Duration oldestRevisionAge() {
    OptionalLong written = summary.oldestNanos();
    return written.isPresent()
        ? Duration.ofNanos(System.nanoTime() - written.getAsLong())
        : Duration.ZERO;
  }

  @Override
  public long historyBytes() {
    return summary.historyBytes();
  }

  @Override
  public long size() {
    return summary.size();
  }

  @Override
  public long puts() {
    return summary.puts();
  }

  @Override
  public long memoryBytes() {
    return summary.memoryBytes();
  }

  @Override
  public long memoryBytesWithRetained() {
    Summary now = summary;
    return now.memoryBytes() + now.retainedBytes();
  }

  @Override
  public void reclaimMemory() {
    reclaimMemory(System.nanoTime());
  }

  /** Like {@link #reclaimMemory()}, at the given {@link System#nanoTime}. */
  void reclaimMemory(long nanos) {
    expireIfIdle(nanos);
    boolean more = summary.hasSurplus();
    for (int slice = 0; more && slice < RECLAIMED_SLICES; slice++) {
      lock.yieldToWaiters();
      lock.lockWrite();
      try {
        more = keyspace.compactor().discardSlice();
        publish();
      } finally {
        lock.unlockWrite();
      }
    }
  }

  /** Each write expires old history too, so a busy member need not compete for the lock. */
  private void expireIfIdle(long nanos) {
    boolean idle = reclaimedRevision == summary.revision();
    reclaimedRevision = summary.revision();
    if (idle && lock.tryLockWrite()) {
      try {
        keyspace.compactor().expire(nanos);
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

  @Override
  public RevisionHash revisionHash() {
    Summary now = summary;
    return new RevisionHash(now.keysHash(), now.revision());
  }

  @Override
  public RevisionHash revisionHash(long revision) throws EtcdFailure {
    try (PinnedRevision pinned = EtcdRangeReader.found(pin(OptionalLong.of(revision)))) {
      return new RevisionHash(pinned.keysHash(), revision);
    }
  }

  @Override
  public StateReadResult.Found<Optional<KeyValue>> get(Key key) {
    return read(
        () -> new StateReadResult.Found<>(keyspace.get(key), keyspace.revision(), applied.index()));
  }

  @Override
  public StateReadResult<Optional<KeyValue>> get(Key key, long revision) {
    return read(() -> at(revision, () -> keyspace.get(key, revision)));
  }

  @Override
  public StateReadResult<RangePage> range(RangeQuery query) {
    return RangeReader.read(query, this::slice);
  }

  /** Reads one slice of a range, at the newest revision if none is given. */
  StateReadResult<Keyspace.Slice> slice(RangeQuery query) {
    KeyRange range = query.prefix().map(KeyRange::withPrefix).orElse(KeyRange.ALL);
    return slice(range, query.after(), query.revision(), query.limit());
  }

  @Override
  public StateReadResult<Keyspace.Slice> slice(
      KeyRange range, Optional<Key> after, OptionalLong revision, int limit) {
    return readSlice(
        after.isPresent(),
        _ -> {
          long at = revision.orElse(keyspace.revision());
          return at(at, () -> keyspace.scan(range, after, at, limit));
        });
  }

  @Override
  public StateReadResult<PinnedRevision> pin(OptionalLong revision) {
    return read(() -> {
      long at = revision.orElse(keyspace.revision());
      return at(at, () -> new PinnedRevision(this::readSlice, at, pins.add(at + 1)));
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

  @Override
  public long firstWatched() {
    return read(() -> keyspace.compactor().firstWatched());
  }

  @Override
  public HistoryPins.Pin pinChanges(OptionalLong from) {
    return read(() -> {
      long first = from.orElse(keyspace.revision() + 1);
      return first < keyspace.compactor().firstWatched() ? pins.released() : pins.add(first);
    });
  }

  @Override
  public ChangesResult changes(
      KeyRange range, ChangePosition from, int maxBytes, boolean withBefore, HistoryPins.Pin pin) {
    return readSlice(
        from.isWithinRevision() || revision() - from.revision() >= History.SLICE_CHANGES,
        _ -> {
          long first = keyspace.compactor().firstWatched();
          boolean kept =
              from.revision() >= Math.min(first, pin.revision())
                  && from.revision() > keyspace.history().forgotten();
          OptionalLong omission = keyspace.history().lastOmission(range, from.revision());
          return kept && omission.isEmpty()
              ? ChangeReader.read(keyspace, range, from, maxBytes, withBefore)
              : new ChangesResult.Compacted(Math.max(first, omission.orElse(0) + 1));
        });
  }

  @Override
  public ChangeSubscriptions.Subscription subscribe(Runnable wake) {
    return subscriptions.add(wake);
  }

  @Override
  public List<KeyRange> watchedRanges() {
    return subscriptions.ranges();
  }

  /** Dates the revisions from now on. A member must have caught up, or it would date old writes. */
  public void startTimeline(InstantSource clock) {
    lock.lockWrite();
    try {
      times = new Timeline.Recorder(clock, keyspace.revision());
    } finally {
      lock.unlockWrite();
    }
  }

  @Override
  public Optional<Timeline> timeline() {
    return read(() -> Optional.ofNullable(times).map(Timeline.Recorder::timeline));
  }

  @Override
  public OptionalLong lastSkipped() {
    return read(() -> keyspace.history().passed());
  }

  @Override
  public PermissionChecker rights() {
    return authRequired ? summary.rights().requiringAuth() : summary.rights();
  }

  @Override
  public Quotas quotas() {
    return summary.quotas();
  }

  /** Makes {@link #rights} permit clients nothing while authentication is disabled. */
  public void requireAuth() {
    authRequired = true;
  }

  @Override
  public void requireKeysOfLease(PermissionChecker.Use use, Caller caller, long id)
      throws EtcdFailure {
    rights().requireOpen();
    lock.lockRead();
    try {
      keyspace.rights().requireAll(use, caller, from -> keyspace.leases().firstKey(id, from));
    } finally {
      lock.unlockRead();
    }
  }

  @Override
  public SortedMap<Long, Long> leases() {
    return read(() -> keyspace.leases().granted());
  }

  @Override
  public LongStream leaseIds() {
    return summary.leases().ids();
  }

  @Override
  public LeaseJournal.Changes leaseChanges(LeaseJournal.Position since) {
    return read(() -> keyspace.leases().changesSince(since));
  }

  @Override
  public OptionalLong secondsOfLease(long id) {
    return summary.leases().secondsOf(id);
  }

  @Override
  public List<Key> keysOfLease(long id, Optional<Key> after, int limit) {
    return read(() -> keyspace.leases().keysOf(id, after, limit));
  }

  @Override
  public LeaseSilence leaseSilence() {
    return summary.leases().silence();
  }

  @Override
  public Ledger leaseHolders() {
    return summary.leases().holders();
  }

  @Override
  public RecentSessions recentSessions() {
    return data.sessions().recent();
  }

  @Override
  public int leaseCount() {
    return summary.leaseCount();
  }

  @Override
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
