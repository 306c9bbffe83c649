package sys.storage.raft.engine.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.raft.engine.state.etcd.EtcdRevisions.fromEtcd;
import static sys.storage.raft.engine.state.etcd.EtcdRevisions.toEtcd;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.engine.state.EtcdCopyDriver;
import sys.storage.raft.engine.state.KeyValueState;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.keyspace.Keyspace;
import sys.storage.raft.engine.state.keyspace.changes.ChangePosition;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;
import sys.storage.raft.engine.state.standby.DataTooLarge;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.KeyValue;

class EtcdConversionTest {

  private static final long AMPLE = 1 << 30;

  private final Path directory;
  private final ModelDatabase etcd = new ModelDatabase();
  private final EtcdCopyDriver standby = new EtcdCopyDriver();
  private final KeyValueState state = standby.state;

  EtcdConversionTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @AfterEach
  void close() {
    standby.close();
  }

  private void load(Path file) throws IOException {
    load(file, HistoryLimits.DEFAULTS, AMPLE);
  }

  private void load(Path file, HistoryLimits limits, long memory) throws IOException {
    var target =
        new EtcdConversion.Target(EtcdCopyDriver.CLUSTER, state.featureLevel(), limits, memory);
    try (var conversion = EtcdConversion.open(file, target, ProgressListener.UNSEEN)) {
      byte[] body = conversion.body().readAllBytes();
      assertThat(conversion.bodyBytes()).isEqualTo(body.length);
      standby.load(body);
    }
  }

  private List<KeyValue> keysAt(long revision) throws EtcdFailure {
    var keys = new ArrayList<KeyValue>();
    Optional<Key> after = Optional.empty();
    do {
      Keyspace.Slice slice =
          EtcdRangeReader.found(
              state.slice(KeyRange.ALL, after, OptionalLong.of(fromEtcd(revision)), 100));
      slice.items().forEach(item -> keys.add(EtcdRangeReader.message(item)));
      after = slice.resumeAfter();
    } while (after.isPresent());
    return keys;
  }

  private List<Event> watched() {
    var events = new ArrayList<Event>();
    var from = ChangePosition.startOf(state.firstWatched());
    try (HistoryPins.Pin pin = state.pinChanges(OptionalLong.of(from.revision()))) {
      while (from.revision() <= state.revision()) {
        var read = (ChangesResult.Events) state.changes(KeyRange.ALL, from, 1 << 20, false, pin);
        read.events().forEach(event -> events.add(message(event)));
        from = read.next();
      }
    }
    return events;
  }

  private static Event message(ChangeEvent event) {
    return switch (event) {
      case ChangeEvent.Written written ->
          Event.newBuilder().setKv(EtcdRangeReader.message(written.keyValue())).build();
      case ChangeEvent.Deleted _ ->
          Event.newBuilder()
              .setType(Event.EventType.DELETE)
              .setKv(
                  KeyValue.newBuilder()
                      .setKey(ByteString.copyFrom(event.key().bytes()))
                      .setModRevision(toEtcd(event.revision())))
              .build();
    };
  }

  private void assertSameHistory() throws EtcdFailure {
    assertThat(standby.revision()).isEqualTo(etcd.revision());
    assertThat(watched()).isEqualTo(etcd.eventsFrom(toEtcd(state.firstWatched())));
    for (long at = toEtcd(state.oldestRevision()); at <= etcd.revision(); at++) {
      assertThat(keysAt(at)).as("revision %d", at).isEqualTo(List.copyOf(etcd.keysAt(at).values()));
    }
  }

  private void write(Random random) {
    etcd.next();
    for (int left = random.nextInt(1, 4); left > 0; left--) {
      String key = "k" + random.nextInt(8);
      if (random.nextInt(3) == 0 && etcd.keysAt(etcd.revision()).containsKey(key)) {
        etcd.delete(key);
      } else {
        etcd.put(key, "v".repeat(random.nextInt(100)), random.nextInt(3));
      }
    }
  }

  static IntStream cases() {
    return IntStream.range(0, 30);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aSnapshotAndTheRevisionsAfterItGiveTheReadsAndEventsOfEtcd(int number) throws Exception {
    var random = new Random(TestSeed.ofCase(number));
    for (int i = 0; i < number; i++) {
      write(random);
    }
    long compacted = 1 + random.nextLong(etcd.revision());
    var limits = new HistoryLimits(random.nextInt(30), random.nextInt(5_000));
    long memory = random.nextBoolean() ? AMPLE : random.nextInt(8_000);

    load(etcd.save(directory, compacted), limits, memory);
    assertSameHistory();
    for (int i = 0; i < 10; i++) {
      write(random);
      standby.copy(etcd.revision(), etcd.newestEvents());
      if (random.nextInt(10) == 0) {
        standby.restart();
      }
    }

    assertSameHistory();
    if (memory == AMPLE) {
      assertThat(toEtcd(state.firstWatched())).isEqualTo(compacted + 1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.4", "3.5", "3.6", "3.7"})
  void aStandbyLoadsTheSnapshotOfEachRelease(String release) throws Exception {
    load(Recorded.snapshot(release, directory));

    assertThat(keysAt(Recorded.keys(release).getHeader().getRevision()))
        .isEqualTo(Recorded.keys(release).getKvsList());
    assertThat(state.leases().values()).containsExactlyInAnyOrder(3600L, 7200L);
    assertThat(state.rights().accounts().users()).containsOnlyKeys("alice", "machine", "root");
  }

  @Test
  void theHistoryBeginsWhereAValueThatWasTooLargeEnds() throws Exception {
    etcd.next().put("a", "v".repeat(Value.MAX_BYTES + 1), 0);
    assertThatThrownBy(() -> load(etcd.save(directory, 1))).isInstanceOf(DataTooLarge.class);
    etcd.next().put("a", "small", 0);
    etcd.put("b", "1", 0);
    etcd.next().delete("a");

    load(etcd.save(directory, 1));

    assertThat(toEtcd(state.oldestRevision())).isEqualTo(3);
    assertSameHistory();
  }

  @Test
  void theHistoryBeginsAfterSkippedRevisions() throws Exception {
    etcd.next().put("a", "1", 0);
    etcd.bumpTo(1_000);
    etcd.next().put("a", "2", 0);

    load(etcd.save(directory, 1));

    assertThat(toEtcd(state.oldestRevision())).isEqualTo(1_000);
    assertSameHistory();
  }

  @Test
  void theHistoryTakesAQuarterOfTheMemoryAtMost() throws Exception {
    for (int i = 0; i < 20; i++) {
      etcd.next().put("a", "v".repeat(10_000), 0);
    }

    load(etcd.save(directory, 1), HistoryLimits.DEFAULTS, 4 * 55_000);

    assertThat(watched()).hasSize(5);
  }
}
