package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.StateHash;
import sys.storage.raft.engine.state.settings.MemoryLimit;

final class StateMemoryTest {

  private static final HistoryLimits SHORT_HISTORY = new HistoryLimits(10, 1 << 20);

  /** Jobs, locks, sessions: names that never come again, in order or not. */
  @Property(tries = 2)
  void keysThatComeAndGoLeaveNothing(@ForAll long seed, @ForAll boolean ascending) {
    var random = new Random(seed);
    try (var driver = new StateDriver(SHORT_HISTORY)) {
      for (int i = 0; i < 1_000; i++) {
        driver.apply(put(Key.of("stays-" + i), 100));
      }
      long before = driver.state.memoryBytes();
      int count = 0;
      for (int round = 0; round < 400; round++) {
        var puts = new ArrayList<Operation>();
        var deletes = new ArrayList<Operation>();
        for (int i = 0; i < 250; i++) {
          String name =
              ascending ? "%012d".formatted(count++) : Long.toHexString(random.nextLong());
          Key key = Key.of("job-" + name);
          puts.add(put(key, random.nextInt(100)));
          deletes.add(new Operation.Delete(key));
        }
        driver.apply(puts.toArray(Operation[]::new));
        driver.apply(deletes.toArray(Operation[]::new));
      }
      assertThat(driver.state.memoryBytes()).isLessThan(before + (4 << 20));
    }
  }

  @Property(tries = 2)
  void valuesOfOtherSizesTakeThePlaceOfTheFormer(@ForAll long seed) {
    var random = new Random(seed);
    try (var driver = new StateDriver(SHORT_HISTORY)) {
      int[] sizes = new int[400];
      for (int i = 0; i < 6_000; i++) {
        int at = random.nextInt(sizes.length);
        sizes[at] = random.nextInt(1 + random.nextInt(i % 3_000 < 1_500 ? 300_000 : 5_000));
        driver.apply(put(Key.of("key-" + at), sizes[at]));
      }
      long values = 0;
      for (int size : sizes) {
        values += size;
      }
      assertThat(driver.state.memoryBytes()).isBetween(values, values + values / 8 + (6 << 20));
    }
  }

  /** Writes end at the limit; deletions may go on until nothing is left. */
  @Property(tries = 2)
  void aFullStateHasRoomForDeletions(@ForAll long seed) {
    var random = new Random(seed);
    long most = 40 << 20;
    int valueBytes = 1 << random.nextInt(20);
    try (var driver = new StateDriver(HistoryLimits.DEFAULTS)) {
      var keys = new ArrayList<Key>();
      while (driver.state.memoryBytes() < MemoryLimit.fullAt(most)) {
        List<Key> added = random.longs(8).mapToObj(number -> Key.of("key-" + number)).toList();
        keys.addAll(added);
        driver.apply(added.stream().map(key -> put(key, valueBytes)).toArray(Operation[]::new));
        assertThat(driver.state.memoryBytes()).isLessThan(most);
      }
      Collections.shuffle(keys, random);
      for (int i = 0; i < keys.size(); i += 8) {
        driver.apply(
            keys.subList(i, i + 8).stream().map(Operation.Delete::new).toArray(Operation[]::new));
        assertThat(driver.state.memoryBytes()).isLessThan(most);
      }
      assertThat(driver.state.size()).isZero();
    }
  }

  @Test
  void aRestoredStateTakesNoMoreThanTheOneBefore() throws Exception {
    try (var driver = new StateDriver(SHORT_HISTORY)) {
      for (int i = 0; i < 20_000; i++) {
        driver.apply(put(Key.of("key-" + i), 100));
      }
      long before = driver.state.memoryBytes();
      driver.state.restore(StateDriver.input(SnapshotMetadata.NONE, driver.snapshot()));
      assertThat(driver.state.size()).isEqualTo(20_000);
      assertThat(driver.state.memoryBytes()).isBetween(before / 2, before + (1 << 20));
    }
  }

  private static Operation put(Key key, int bytes) {
    return new Operation.Put(key, Value.of(new byte[bytes]));
  }

  /** The tombstones of long keys take as much memory as the keys did. */
  @ParameterizedTest
  @CsvSource({"true, 4000, 0", "false, 4000, 0", "true, 10, 4000", "false, 10, 4000"})
  void memoryThatAReaderHasKeptIsFreedWithoutAWrite(boolean snapshot, int keyBytes, int valueBytes)
      throws Exception {
    try (var driver = new StateDriver(SHORT_HISTORY)) {
      List<Key> keys =
          IntStream.range(0, 4_000).mapToObj(i -> Key.of(i + "k".repeat(keyBytes))).toList();
      keys.forEach(key -> driver.apply(put(key, valueBytes)));
      long full = driver.state.memoryBytes();
      try (AutoCloseable _ =
          snapshot ? driver.state.capture() : driver.state.pinChanges(OptionalLong.empty())) {
        keys.forEach(key -> driver.apply(new Operation.Delete(key)));
      }
      StateHash hash = driver.state.hash();

      driver.state.reclaimMemory();

      assertThat(driver.state.memoryBytes()).isLessThan(full / 2);
      assertThat(driver.state.hash()).isEqualTo(hash);
    }
  }
}
