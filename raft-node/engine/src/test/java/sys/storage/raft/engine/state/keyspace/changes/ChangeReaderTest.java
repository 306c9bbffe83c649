package sys.storage.raft.engine.state.keyspace.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.raft.engine.state.StateDriver.delete;
import static sys.storage.raft.engine.state.StateDriver.put;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import sys.storage.harness.seeds.TestSeed;
import sys.storage.raft.engine.state.StateDriver;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyRange;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.keyspace.history.ChangeEvent;
import sys.storage.raft.engine.state.keyspace.history.HistoryPins;

class ChangeReaderTest {

  private static final int KEYS = 3_000;

  private final StateDriver driver = StateDriver.keepingAll();
  private int batches;

  @AfterEach
  void close() {
    driver.close();
  }

  @Test
  void aNarrowRangeHasTheEventsThatAllKeysHaveInIt() {
    var random = new Random(TestSeed.VALUE);
    for (int revision = 0; revision < 60; revision++) {
      int oneIn = random.nextBoolean() ? 3 : 200;
      driver.apply(
          IntStream.range(0, KEYS)
              .filter(_ -> random.nextInt(oneIn) == 0)
              .mapToObj(it ->
                  random.nextInt(3) == 0 ? delete(key(it)) : put(key(it), "v" + random.nextInt()))
              .toArray(Operation[]::new));
    }
    List<ChangeEvent> all = read(KeyRange.ALL, 1, Integer.MAX_VALUE);

    for (int round = 0; round < 300; round++) {
      int first = random.nextInt(KEYS);
      var range =
          new KeyRange(
              Optional.of(Key.of(key(first))),
              Optional.of(Key.of(key(first + random.nextInt(1 << random.nextInt(11)))).next()));
      long from = random.nextLong(1, driver.state.revision() + 2);

      assertThat(read(range, from, random.nextInt(1, 20_000)))
          .as("%s from %d", range, from)
          .isEqualTo(
              all.stream()
                  .filter(it -> it.revision() >= from && range.contains(it.key()))
                  .toList());
    }
  }

  @Test
  void aReaderOfOneKeyDoesNotPayForTheChangesOfOthers() {
    for (int revision = 0; revision < 10; revision++) {
      driver.apply(
          IntStream.range(0, KEYS).mapToObj(it -> put(key(it), "v")).toArray(Operation[]::new));
    }

    assertThat(read(KeyRange.of(Key.of(key(KEYS / 2))), 1, 1 << 20)).hasSize(10);
    assertThat(batches).isEqualTo(1);
  }

  private static String key(int number) {
    return "k%04d".formatted(number);
  }

  private List<ChangeEvent> read(KeyRange range, long from, int maxBytes) {
    var events = new ArrayList<ChangeEvent>();
    try (HistoryPins.Pin pin = driver.state.pinChanges(OptionalLong.of(from))) {
      for (var next = ChangePosition.startOf(from);
          next.revision() <= driver.state.revision();
          batches++) {
        var batch = (ChangesResult.Events) driver.state.changes(range, next, maxBytes, true, pin);
        events.addAll(batch.events());
        next = batch.next();
      }
    }
    return events;
  }
}
