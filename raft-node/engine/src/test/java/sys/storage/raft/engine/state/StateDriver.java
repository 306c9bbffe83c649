package sys.storage.raft.engine.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.Command.ClientSequence;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.Condition;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Outcome;
import sys.storage.raft.engine.state.command.OutcomeCodec;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.engine.state.standby.lineage.StandbyCodec;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

/** Feeds a state machine as the apply thread does. */
public final class StateDriver implements AutoCloseable {

  public final KeyValueState state;

  public StateDriver(HistoryLimits options) {
    state = new KeyValueState(options);
  }

  public StateDriver(HistoryLimits options, HistoryPins.Limits pinned, HistoryRetention retention) {
    state = new KeyValueState(options, StandbyStorage.inMemory(_ -> {}), pinned, retention);
  }

  public static StateDriver keepingAll() {
    return new StateDriver(HistoryLimits.DEFAULTS);
  }

  public Outcome apply(Command command) {
    return applyAt(command, state.appliedIndex() + 1);
  }

  Outcome applyAt(Command command, long logTimeMillis) {
    long index = state.appliedIndex() + 1;
    var entry =
        Entry.create(index, 1, logTimeMillis, Entry.Kind.COMMAND, CommandCodec.encode(command));
    return OutcomeCodec.decode(state.apply(List.of(entry)).getFirst().reply());
  }

  public Outcome apply(Operation... operations) {
    return apply(new Command(Optional.empty(), List.of(), List.of(operations)));
  }

  Outcome applyIf(Condition condition, Operation... operations) {
    return apply(new Command(Optional.empty(), List.of(condition), List.of(operations)));
  }

  public Outcome applyOnce(UUID client, long sequence, Operation... operations) {
    var session = Optional.of(new ClientSequence(client, sequence));
    return apply(new Command(session, List.of(), List.of(operations)));
  }

  public void goOnBy(ReplicatedSettings rules) {
    long index = state.appliedIndex() + 1;
    var _ =
        state.apply(
            List.of(Entry.create(index, 1, index, Entry.Kind.FEATURE_LEVEL, rules.encode())));
  }

  public void apply(StandbyCommand command) {
    long index = state.appliedIndex() + 1;
    var entry = Entry.create(index, 1, index, Entry.Kind.COMMAND, StandbyCodec.encode(command));
    var _ = state.apply(List.of(entry));
  }

  /** Makes the member's regular checks, as they would be after a time without entries. */
  void rest(Duration time) {
    state.reclaimMemory();
    state.reclaimMemory(System.nanoTime() + time.toNanos());
  }

  public static Operation put(String key, String value) {
    return new Operation.Put(Key.of(key), Value.of(value));
  }

  public static Operation delete(String key) {
    return new Operation.Delete(Key.of(key));
  }

  static Operation get(String key) {
    return new Operation.Get(Key.of(key));
  }

  /** What a snapshot file would hold now. */
  public byte[] snapshot() throws IOException {
    try (StateCapture capture = state.capture()) {
      return write(capture);
    }
  }

  public static byte[] write(StateCapture capture) throws IOException {
    var bytes = new ByteArrayOutputStream();
    capture.writeTo(new DataOutputStream(bytes));
    return bytes.toByteArray();
  }

  public static SnapshotInput input(SnapshotMetadata metadata, byte[] body) {
    return new SnapshotInput(metadata, new DataInputStream(new ByteArrayInputStream(body)));
  }

  public static StateDriver restored(HistoryLimits options, SnapshotMetadata metadata, byte[] body)
      throws IOException {
    var driver = new StateDriver(options);
    try (SnapshotInput input = input(metadata, body)) {
      driver.state.restore(input);
    }
    return driver;
  }

  @Override
  public void close() {
    state.close();
  }

  /** The newest revision whose changes have left the memory. */
  public long forgottenRevision() {
    return state.readSlice(false, keyspace -> keyspace.history().forgotten());
  }
}
