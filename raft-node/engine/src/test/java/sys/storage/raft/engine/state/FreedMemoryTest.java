package sys.storage.raft.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.command.Value;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.StateReadResult;

/** Each value tells its key and has one byte repeated: whoever reads freed memory sees another. */
@Tag("long")
final class FreedMemoryTest {

  private static final int READERS = 6;
  private static final int KEYS = 300;
  private static final int LONGEST_VALUE = 200_000;

  @Test
  void noReaderSeesMemoryThatWasFreed() throws Exception {
    try (var driver = new StateDriver(new HistoryLimits(20, 1 << 20));
        ExecutorService readers = Executors.newFixedThreadPool(READERS)) {
      var done = new AtomicBoolean();
      List<Future<Integer>> results = new ArrayList<>();
      for (int i = 0; i < READERS; i++) {
        var random = new Random(i);
        results.add(readers.submit(() -> read(driver.state, random, done)));
      }
      change(driver, new Random(1));
      done.set(true);
      for (Future<Integer> result : results) {
        assertThat(result.get()).isPositive();
      }
    }
  }

  /** Overwrites, deletes, leaves dead tree nodes behind, and installs snapshots. */
  private static void change(StateDriver driver, Random random) throws Exception {
    for (int i = 0; i < 6_000; i++) {
      Key key = key(random.nextInt(KEYS));
      Key passing = Key.of(("passing-%09d" + "-".repeat(900)).formatted(i));
      driver.apply(
          random.nextInt(4) == 0
              ? new Operation.Delete(key)
              : new Operation.Put(key, value(key, random)),
          new Operation.Put(passing, value(passing, random.nextInt(10), (byte) 1)));
      driver.apply(new Operation.Delete(passing));
      if (i % 2_000 == 1_999) {
        driver.state.restore(StateDriver.input(SnapshotMetadata.NONE, driver.snapshot()));
      }
    }
  }

  private static int read(KeyValueState state, Random random, AtomicBoolean done) {
    int reads = 0;
    while (!done.get()) {
      state.get(key(random.nextInt(KEYS))).value().ifPresent(FreedMemoryTest::check);
      var some =
          new RangeQuery(
              Optional.empty(), Optional.of(key(random.nextInt(KEYS))), 20, OptionalLong.empty());
      if (state.range(some)
          instanceof StateReadResult.Found<RangePage>(RangePage page, long _, long _)) {
        page.items().forEach(FreedMemoryTest::check);
      }
      if (Changes.of(state, Optional.empty(), state.revision() - 5, 100_000)
          instanceof ChangesResult.Events events) {
        for (ChangeEvent event : events.events()) {
          if (event instanceof ChangeEvent.Written(KeyValue written, Optional<KeyValue> _)) {
            check(written);
          }
        }
      }
      reads++;
    }
    return reads;
  }

  private static Key key(int number) {
    return Key.of("key-" + number);
  }

  private static Value value(Key key, Random random) {
    int length = random.nextInt(1 + random.nextInt(LONGEST_VALUE));
    return value(key, length, (byte) random.nextInt());
  }

  private static Value value(Key key, int length, byte filling) {
    byte[] bytes = new byte[key.bytes().length + length];
    Arrays.fill(bytes, filling);
    System.arraycopy(key.bytes(), 0, bytes, 0, key.bytes().length);
    return Value.of(bytes);
  }

  private static void check(KeyValue found) {
    byte[] value = found.value().bytes();
    byte[] key = found.key().bytes();
    byte[] expected =
        value(found.key(), value.length - key.length, value[value.length - 1]).bytes();
    assertThat(Arrays.equals(value, expected)).as("value of %s", found.key()).isTrue();
  }
}
