package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.command.Command;
import sys.storage.raft.engine.state.command.CommandCodec;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;
import sys.storage.raft.engine.state.read.PinnedRevision;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.engine.state.standby.StandbyStorage;

class HistoryPinsTest {

  private static final HistoryLimits SHORT = new HistoryLimits(2, 1 << 20);
  private static final long STATE_BYTES = 20 << 20;
  private static final String LARGE = "v".repeat(1_000_000);

  private final KeyValueState state =
      new KeyValueState(
          SHORT,
          StandbyStorage.inMemory(_ -> {}),
          new HistoryPins.Limits(Long.MAX_VALUE, STATE_BYTES),
          HistoryRetention.NONE);

  @AfterEach
  void close() {
    state.close();
  }

  private void apply(List<Operation> operations) {
    long index = state.appliedIndex() + 1;
    byte[] command = CommandCodec.encode(new Command(Optional.empty(), List.of(), operations));
    var _ = state.apply(List.of(Entry.create(index, 1, index, Entry.Kind.COMMAND, command)));
  }

  private void overwrite(int times, String value) {
    for (int i = 0; i < times; i++) {
      apply(List.of(StateDriver.put("k", value)));
    }
  }

  private PinnedRevision pinNewest() throws EtcdFailure {
    return EtcdRangeReader.found(state.pin(OptionalLong.empty()));
  }

  @Test
  void aPinnedRevisionStaysReadableOnlyForItsReader() throws EtcdFailure {
    overwrite(1, "old");
    try (PinnedRevision pinned = pinNewest()) {
      apply(List.of(StateDriver.delete("k")));
      overwrite(10, "new");

      assertThat(pinned.get(Key.of("k")).value()).hasToString("old");
      assertThat(state.get(Key.of("k"), 1)).isInstanceOf(StateReadResult.Compacted.class);
    }
  }

  @Test
  void pinnedHistoryDoesNotMakeTheStateFullAndGivesWayToNewData() throws EtcdFailure {
    overwrite(1, LARGE);
    try (PinnedRevision pinned = pinNewest()) {
      overwrite(12, LARGE);
      assertThat(state.memoryBytes()).isLessThan(8 << 20);
      assertThat(pinned.count(KeyRange.ALL)).isOne();

      overwrite(12, LARGE);
      assertThatThrownBy(() -> pinned.count(KeyRange.ALL))
          .hasMessage(EtcdFailure.Reason.COMPACTED.text());
    }
  }

  @Test
  void keysThatAreWrittenWhileALargeDeletionIsDiscardedInStepsSurvive() {
    List<String> keys = IntStream.range(0, 10_000).mapToObj(i -> "p" + i).toList();
    apply(keys.stream().<Operation>map(key -> StateDriver.put(key, "")).toList());
    try (HistoryPins.Pin _ = state.pinChanges(OptionalLong.empty())) {
      apply(keys.stream().<Operation>map(StateDriver::delete).toList());
    }
    for (int i = 0; i < 100; i++) {
      apply(List.of(StateDriver.put(keys.get(i * 99), "again")));
    }

    assertThat(state.range(RangeQuery.all()))
        .isInstanceOfSatisfying(
            StateReadResult.Found.class,
            found -> assertThat(((RangePage) found.value()).items()).hasSize(100));
  }
}
