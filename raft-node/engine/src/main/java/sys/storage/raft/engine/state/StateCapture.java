package sys.storage.raft.engine.state;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.auth.Accounts;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.execution.EntryExecutor;
import sys.storage.raft.engine.state.format.SnapshotBody;
import sys.storage.raft.engine.state.keyspace.HistoryCompactor;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.LeaseSilence;
import sys.storage.raft.engine.state.keyspace.Leases;
import sys.storage.raft.engine.state.keyspace.history.History;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRecord;
import sys.storage.raft.engine.state.keyspace.history.RetainedHistory;
import sys.storage.raft.engine.state.keyspace.quota.Quota;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.settings.ClusterSecret;
import sys.storage.raft.engine.state.standby.PartialPrimarySnapshot;
import sys.storage.raft.engine.state.standby.lineage.Lineage;
import sys.storage.raft.engine.storage.snapshot.SnapshotCursor;

/**
 * A point-in-time view of the state, which is written to a snapshot while the state machine keeps
 * applying entries.
 *
 * <p>Creating a capture copies no keys or values. Instead, the capture pins the history so that
 * compaction cannot discard it, and later reads the keys as of the captured revision, like any
 * other read of a past revision. It reads in slices, each of which holds the lock for about a
 * millisecond.
 *
 * <p>Any thread may use a capture, but only one at a time. It must be closed, even after a failure.
 */
public final class StateCapture implements StateMachine.Capture {

  private final KeyValueState state;
  private final Keyspace keyspace;
  private final SnapshotMetadata metadata;
  private final byte[] sessions;
  private final int version;
  private final Accounts accounts;
  private final List<Quota> quotas;
  private final SortedMap<Long, Leases.Lease> leases;
  private final Optional<byte[]> silence;
  private final long revision;
  private final HistoryCompactor.Reach reach;
  private final RetainedHistory.Saved retained;
  private final long firstChanged;
  private final long historyStart;
  private final long historyEnd;
  private final StateHash hash;
  private final Lineage lineage;
  private final ClusterSecret secret;
  private final Optional<PartialPrimarySnapshot.Parts> arriving;

  /** Present if the history is kept only within the limits for readers. */
  private final Optional<HistoryPins.Pin> pin;

  /** The caller must hold the state's lock. */
  StateCapture(
      KeyValueState state,
      Keyspace keyspace,
      SnapshotMetadata metadata,
      byte[] sessions,
      int version,
      long firstChanged,
      EntryExecutor executor,
      Optional<HistoryPins.Pin> pin) {
    this.state = state;
    this.keyspace = keyspace;
    this.metadata = metadata;
    this.sessions = sessions;
    this.version = version;
    this.accounts = keyspace.rights().accounts();
    this.quotas = keyspace.quotas().limits();
    this.leases = keyspace.leases().all();
    this.silence =
        Optional.of(keyspace.leases().silence())
            .filter(it -> it.records() > 0)
            .map(LeaseSilence::encode);
    this.revision = keyspace.revision();
    this.reach = keyspace.compactor().reach();
    this.firstChanged = firstChanged;
    boolean hasRetained = firstChanged < keyspace.compactor().firstRequired();
    this.retained = keyspace.compactor().retained().save(hasRetained ? keyspace.dataBytes() : 0);
    this.historyStart = keyspace.history().startOf(firstChanged);
    this.historyEnd = keyspace.history().end();
    this.hash = new StateHash(keyspace.hash(), metadata.index());
    this.lineage = executor.lineage();
    this.secret = executor.secret();
    this.arriving = executor.arriving();
    this.pin = pin;
  }

  @Override
  public SnapshotMetadata metadata() {
    return metadata;
  }

  @Override
  public Optional<StateHash> hash() {
    return Optional.of(hash);
  }

  /**
   * @throws IOException when the body cannot be written, or the state was replaced by a snapshot
   *     from the leader meanwhile
   */
  @Override
  public void writeTo(DataOutputStream body) throws IOException {
    Optional<SnapshotCursor> next = Optional.of(start());
    while (next.isPresent()) {
      next = next.get().writeSlice(body);
    }
  }

  @Override
  public SnapshotCursor start() {
    return body -> {
      var out = new SnapshotBody.Writer(body, version);
      out.start(revision, reach, retained, firstChanged, sessions, lineage, secret);
      out.accounts(accounts);
      out.quotas(quotas);
      out.leases(leases);
      if (silence.isPresent()) {
        out.silence(silence.get());
      }
      return Optional.of(historyFrom(historyStart));
    };
  }

  private SnapshotCursor historyFrom(long position) {
    if (position >= historyEnd) {
      return keysAfter(Optional.empty());
    }
    return body -> {
      var out = new SnapshotBody.Writer(body, version);
      History.Slice slice =
          read(() -> keyspace.history().slice(position, historyEnd))
              .orElseThrow(() ->
                  new IOException(
                      "new data needed the memory of the history while its snapshot was being written: try again"));
      for (HistoryRecord change : slice.changes()) {
        out.change(change);
      }
      return Optional.of(historyFrom(slice.next()));
    };
  }

  private SnapshotCursor keysAfter(Optional<Key> after) {
    return body -> {
      var out = new SnapshotBody.Writer(body, version);
      Keyspace.Slice slice =
          read(() -> keyspace.scan(KeyRange.ALL, after, revision, Integer.MAX_VALUE));
      for (KeyValue keyValue : slice.items()) {
        out.key(keyValue);
      }
      if (slice.resumeAfter().isPresent()) {
        return Optional.of(keysAfter(slice.resumeAfter()));
      }
      out.end(arriving);
      return Optional.empty();
    };
  }

  private <T> T read(Supplier<T> slice) throws IOException {
    return state.reading(keyspace, revision, pin, slice);
  }

  @Override
  public void close() {
    pin.ifPresentOrElse(HistoryPins.Pin::close, () -> state.release(keyspace));
  }
}
