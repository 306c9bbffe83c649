package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.disk.MemoryDisk;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.standby.StandbyStorage;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;
import sys.storage.raft.engine.storage.snapshot.SnapshotStore;

class MemorySnapshotsTest {

  private static final UUID CLUSTER = new UUID(0, 1);
  private static final int PINNED_BYTES = 8 << 20;

  private final KeyValueState state =
      new KeyValueState(
          new HistoryLimits(700, 1 << 20),
          StandbyStorage.inMemory(_ -> {}),
          new HistoryPins.Limits(PINNED_BYTES, Long.MAX_VALUE),
          HistoryRetention.NONE);
  private final MemorySnapshots snapshots = new MemorySnapshots(CLUSTER, state, new StateHashes());

  @AfterEach
  void close() {
    state.close();
  }

  private void apply(Operation operation) {
    byte[] command =
        CommandCodec.encode(new Command(Optional.empty(), List.of(), List.of(operation)));
    var _ =
        state.apply(
            List.of(Entry.create(state.appliedIndex() + 1, 1, 0, Entry.Kind.COMMAND, command)));
  }

  private void change(Random random, int count) {
    for (int i = 0; i < count; i++) {
      Key key = Key.of("k" + random.nextInt(5_000));
      byte[] value = new byte[random.nextInt(random.nextInt(500) == 0 ? 300_000 : 300)];
      random.nextBytes(value);
      apply(
          random.nextInt(3) == 0
              ? new Operation.Delete(key)
              : new Operation.Put(key, Value.of(value)));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void anyPartEqualsThatOfASavedFileWhileTheStateChanges(long seed) throws IOException {
    var random = new Random(seed);
    change(random, 6_000);
    try (var store = SnapshotStore.open(new MemoryDisk(), Path.of("/snapshots"), CLUSTER);
        OpenSnapshotFile held = snapshots.hold()) {
      try (var capture = state.capture()) {
        assertThat(store.save(capture.metadata(), capture)).isEqualTo(held.metadata());
      }
      for (int i = 0; i < 100; i++) {
        change(random, 50);
        state.reclaimMemory();
        long offset = i == 0 ? 0 : random.nextLong(held.metadata().sizeBytes());
        int length = random.nextInt(400_000);

        assertThat(held.read(offset, length))
            .isEqualTo(store.read(held.metadata().index(), offset, length));
      }
    }
  }

  @Test
  void aStalledReaderCannotFillTheMemory() throws IOException {
    try (OpenSnapshotFile held = snapshots.hold()) {
      for (int i = 0; i < 20; i++) {
        apply(new Operation.Put(Key.of("k"), Value.of(new byte[PINNED_BYTES / 10])));
      }

      assertThatThrownBy(() -> held.read(0, 1_000)).hasMessageStartingWith("too much was written");
    }
  }

  @Test
  void onlyAReaderOfALaterStateEndsAnotherReader() throws IOException {
    try (OpenSnapshotFile first = snapshots.hold()) {
      snapshots.hold().close();
      assertThat(first.read(0, 1_000)).isNotEmpty();

      change(new Random(1), 1);
      snapshots.hold().close();
      assertThatThrownBy(() -> first.read(0, 1_000)).hasMessageStartingWith("a later backup");
    }
  }
}
