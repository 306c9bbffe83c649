package sys.storage.harness.simulation.runs.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

/** The state machine of one member, and the settings of its process. */
public final class Replica implements AutoCloseable {

  private final StandbyStorage storage;
  private final HistoryPins.Limits pinned;
  private final HistoryRetention retention;
  private HistoryLimits settings;
  private KeyValueState state;

  /** A process that begins without data. */
  public Replica(HistoryLimits settings) {
    this(settings, StandbyStorage.inMemory(_ -> {}));
  }

  /** A process that begins without data, and whose storage outlives its restarts. */
  public Replica(HistoryLimits settings, StandbyStorage storage) {
    this(settings, storage, HistoryPins.Limits.DEFAULTS, HistoryRetention.NONE);
  }

  /** A process that begins without data, and keeps a limited history for its watches. */
  public Replica(HistoryLimits settings, HistoryPins.Limits pinned) {
    this(settings, StandbyStorage.inMemory(_ -> {}), pinned, HistoryRetention.NONE);
  }

  /** A process that begins without data, and retains history beyond the limits. */
  Replica(HistoryLimits settings, HistoryRetention retention) {
    this(settings, StandbyStorage.inMemory(_ -> {}), HistoryPins.Limits.DEFAULTS, retention);
  }

  Replica(
      HistoryLimits settings,
      StandbyStorage storage,
      HistoryPins.Limits pinned,
      HistoryRetention retention) {
    this.retention = retention;
    this.pinned = pinned;
    this.storage = storage;
    this.settings = settings;
    this.state = new KeyValueState(settings, storage, pinned, retention);
  }

  /** What a snapshot file holds. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Backup(SnapshotMetadata metadata, byte[] body) {}

  HistoryLimits settings() {
    return settings;
  }

  /** The current state machine. {@link #restore} replaces it with a new instance. */
  public KeyValueState state() {
    return state;
  }

  /** Applies an entry and returns its reply. */
  public byte[] execute(Entry entry) {
    return state.apply(List.of(entry)).getFirst().reply();
  }

  /** Takes a snapshot of the current state. */
  public Backup backup() {
    var body = new ByteArrayOutputStream();
    try (StateMachine.Capture capture = state.capture()) {
      capture.writeTo(new DataOutputStream(body));
      return new Backup(capture.metadata(), body.toByteArray());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Simulates a restart from a backup with other settings. */
  public void restore(Backup from, HistoryLimits changed) {
    state.close();
    settings = changed;
    state = new KeyValueState(changed, storage, pinned, retention);
    receive(from);
  }

  /** Installs a snapshot sent by another member, without a restart. */
  public void receive(Backup from) {
    try (var snapshot =
        new SnapshotInput(
            from.metadata(), new DataInputStream(new ByteArrayInputStream(from.body())))) {
      state.restore(snapshot);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  @Override
  public void close() {
    state.close();
  }
}
