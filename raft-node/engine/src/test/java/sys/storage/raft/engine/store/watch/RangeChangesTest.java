package sys.storage.raft.engine.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.settings.ReplicatedSettings;
import sys.storage.raft.etcd.api.PutRequest;

class RangeChangesTest {

  private static final int KEPT_REVISIONS = 3;

  private final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);
  private final AtomicInteger wakes = new AtomicInteger();
  private final HistoryPins.Pin backlog = state.pinChanges(OptionalLong.empty());

  @BeforeEach
  void keepLittle() {
    var history = new HistoryLimits(KEPT_REVISIONS, 1 << 20);
    execute(
        Entry.Kind.FEATURE_LEVEL,
        new ReplicatedSettings(FeatureLevel.REPLICATED_SETTINGS.number(), history).encode());
  }

  @AfterEach
  void close() {
    state.close();
  }

  @Test
  void aPausedReaderSleepsThroughOtherKeysAndTheirCompaction() {
    try (RangeChanges changes = follow()) {
      assertThat(changes.pause()).isTrue();
      put("other", 100);
      assertThat(wakes).hasValue(0);

      put("watched", 1);
      put("other", 100);
      assertThat(wakes).hasValue(1);
      changes.resume();
      assertThat(readUntilPaused(changes)).containsExactly(101L);
    }
  }

  @Test
  void theBacklogIsKeptUntilItIsRead() {
    put("watched", 2);
    put("other", 100);
    try (RangeChanges changes = follow()) {
      assertThat(readUntilPaused(changes)).containsExactly(1L, 2L);
      assertThat(backlog.isReleased()).isTrue();
    }
  }

  private RangeChanges follow() {
    return new RangeChanges(
        state, KeyRange.withPrefix(Key.of("w")), 1, Optional.of(backlog), wakes::incrementAndGet);
  }

  private static List<Long> readUntilPaused(RangeChanges changes) {
    var revisions = new ArrayList<Long>();
    while (!changes.pause()) {
      if (!(changes.read(0)
          instanceof ChangesResult.Events(List<ChangeEvent> events, ChangePosition following))) {
        throw new AssertionError("the changes are compacted at " + changes.position());
      }
      events.forEach(event -> revisions.add(event.revision()));
      changes.advanceTo(following);
    }
    return revisions;
  }

  private void put(String key, int times) {
    var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    for (int i = 0; i < times; i++) {
      execute(Entry.Kind.COMMAND, EtcdCommand.encode(EtcdCommand.Kind.PUT, put));
    }
  }

  private void execute(Entry.Kind kind, byte[] payload) {
    long index = state.appliedIndex() + 1;
    var _ = state.apply(List.of(Entry.create(index, 1, index, kind, payload)));
  }
}
