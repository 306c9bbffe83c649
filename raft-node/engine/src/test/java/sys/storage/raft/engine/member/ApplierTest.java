package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.core.Bootstrap;
import sys.storage.raft.core.Effects;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.storage.NodeStorage;
import sys.storage.raft.engine.storage.StorageOptions;
import sys.storage.raft.engine.storage.directory.DataDirectory;

class ApplierTest {

  private static final int ENTRIES = 6;

  /** The submitted entries follow this index, so that the second one is due for a state hash. */
  private static final int APPLIED = (int) StateHashes.INTERVAL - 2;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void theLaneContinuesWhereAHelpingThreadFoundTheStateLocked(int executed, @TempDir Path root)
      throws IOException {
    List<Entry> log =
        LongStream.rangeClosed(1, APPLIED + ENTRIES).mapToObj(ApplierTest::put).toList();
    try (var state = new KeyValueState(HistoryLimits.DEFAULTS);
        DataDirectory directory = DataDirectory.open(root, "n0");
        NodeStorage storage = format(directory)) {
      var _ = state.apply(log.subList(0, APPLIED));
      var neverBegun =
          new Lane() {
            @Override
            public void begin(Work work) {}

            @Override
            public void wake() {}

            @Override
            public void end() {}
          };
      var hashes = new StateHashes();
      var replay = new ReplayClock(() -> state.appliedIndex() * 1_000_000_000);
      var applier =
          new Applier(
              neverBegun,
              lockedAfter(APPLIED + executed, state),
              storage,
              new PendingRequests(),
              new Mailbox(neverBegun, 1, 1),
              hashes,
              replay,
              1 << 20);
      Lists.partition(log.subList(APPLIED, log.size()), 3)
          .forEach(batch -> applier.submit(new Effects.ToApply.Entries(batch)));

      assertThat(applier.takeIfShort()).isTrue();
      applier.carryOut();
      assertThat(state.appliedIndex()).isEqualTo(APPLIED + executed);
      assertThat(applier.isShort()).isFalse();
      assertThat(applier.restNanos()).isZero();

      assertThat(applier.take()).isTrue();
      applier.carryOut();
      assertThat(state.revision()).isEqualTo(log.size());
      assertThat(replay.nanos() / 1e9).as("seconds, at one per entry").isBetween(5.99, 6.0);
      assertThat(applier.isShort()).isTrue();
      assertThat(hashes.latest())
          .extracting(StateHash::appliedIndex)
          .containsExactly(StateHashes.INTERVAL);
    }
  }

  /** Behaves as if a reader took the lock right after the entry with this index. */
  private static StateMachine lockedAfter(long index, StateMachine state) {
    return Reflection.newProxy(
        StateMachine.class,
        (_, method, arguments) -> {
          if (method.getName().equals("applyAtOnce")) {
            arguments[0] =
                ((List<?>) arguments[0]).stream().limit(index - state.appliedIndex()).toList();
          }
          return method.invoke(state, arguments);
        });
  }

  private static Entry put(long index) {
    var put = new Operation.Put(Key.of("k"), Value.of("v"));
    var command = new Command(Optional.empty(), List.of(), List.of(put));
    return Entry.create(index, 1, index, Entry.Kind.COMMAND, CommandCodec.encode(command));
  }

  private static NodeStorage format(DataDirectory directory) throws IOException {
    return NodeStorage.format(
        directory,
        new UUID(0, 1),
        List.of(Bootstrap.firstEntry(directory.member(), 1)),
        Bootstrap.HARD_STATE,
        new StorageOptions(8 << 10, false),
        Runnable::run);
  }
}
