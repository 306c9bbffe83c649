package sys.storage.raft.engine.state;

import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.command.Operation;
import sys.storage.raft.engine.state.keyspace.changes.ChangesResult;
import sys.storage.raft.engine.state.keyspace.history.HistoryLimits;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;

final class KeyValueStateConcurrencyTest {

  private static final int KEYS = 200;
  private static final int TRANSACTIONS = 1_500;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Each transaction writes all keys: a page with two revisions would be half of one. */
  @Test
  void noReaderSeesHalfATransaction() throws Exception {
    try (StateDriver driver = new StateDriver(new HistoryLimits(50, 4 << 20));
        ExecutorService readers = Executors.newFixedThreadPool(2)) {
      driver.apply(transaction(0));
      var done = new AtomicBoolean();
      var work = new ArrayList<Callable<Integer>>();
      work.add(() -> readRanges(driver.state, done));
      work.add(() -> takeSnapshots(driver.state, done));
      List<Future<Integer>> results = work.stream().map(readers::submit).toList();
      for (int i = 1; i < TRANSACTIONS; i++) {
        driver.apply(transaction(i));
      }
      done.set(true);
      for (Future<Integer> result : results) {
        assertThat(result.get()).isPositive();
      }
    }
  }

  private static Operation[] transaction(int number) {
    var puts = new Operation[KEYS];
    for (int i = 0; i < KEYS; i++) {
      puts[i] = StateDriver.put("key-" + i, "value-" + number);
    }
    return puts;
  }

  private static int readRanges(KeyValueState state, AtomicBoolean done) {
    int reads = 0;
    while (!done.get()) {
      assertOneRevision(
          ((StateReadResult.Found<RangePage>) state.range(RangeQuery.all())).value().items());
      assertThat(state.get(Key.of("key-0")).value()).isPresent();
      reads++;
    }
    return reads;
  }

  private static int takeSnapshots(KeyValueState state, AtomicBoolean done) throws IOException {
    int snapshots = 0;
    while (!done.get()) {
      try (StateCapture capture = state.capture()) {
        byte[] body = StateDriver.write(capture);
        try (StateDriver restored =
            StateDriver.restored(HistoryLimits.DEFAULTS, capture.metadata(), body)) {
          RangePage page =
              ((StateReadResult.Found<RangePage>) restored.state.range(RangeQuery.all())).value();
          assertOneRevision(page.items());
          assertThat(restored.state.revision()).isEqualTo(page.items().getFirst().modRevision());
        }
      }
      snapshots++;
    }
    return snapshots;
  }

  private static void assertOneRevision(List<KeyValue> items) {
    assertThat(items).hasSize(KEYS);
    assertThat(items.stream().map(KeyValue::modRevision).distinct()).hasSize(1);
    assertThat(items.stream().map(KeyValue::value).distinct()).hasSize(1);
  }

  @Test
  void aWatcherSeesEveryChangeOnce() throws Exception {
    try (StateDriver driver = StateDriver.keepingAll();
        ExecutorService watcher = Executors.newSingleThreadExecutor()) {
      Future<List<Long>> seen = watcher.submit(() -> watch(driver.state));
      for (int i = 0; i < 20_000; i++) {
        driver.apply(StateDriver.put("key-" + i % 7, "v"));
      }
      assertThat(seen.get()).hasSize(20_000).isSorted().doesNotHaveDuplicates();
    }
  }

  private static List<Long> watch(KeyValueState state) throws InterruptedException {
    var seen = new ArrayList<Long>();
    long next = 1;
    while (next <= 20_000) {
      assertThat(state.awaitRevision(next, Duration.ofSeconds(20))).isTrue();
      var changes = (ChangesResult.Events) Changes.of(state, Optional.empty(), next, 10_000);
      changes.events().forEach(event -> seen.add(event.revision()));
      next = changes.next().revision();
    }
    return seen;
  }

  /** The loop of the core asks for them: a follower that waited would not vote. */
  @Test
  void aRestoreHoldsUpNobodyWhoAsksForFigures() throws Exception {
    try (StateDriver driver = StateDriver.keepingAll();
        ExecutorService restorer = Executors.newSingleThreadExecutor()) {
      driver.apply(transaction(0));
      KeyValueState state = driver.state;
      StateCapture capture = state.capture();
      SnapshotMetadata metadata = capture.metadata();
      byte[] body = StateDriver.write(capture);
      capture.close();
      var written = new PipedOutputStream();
      var read = new PipedInputStream(written);
      Future<?> restored =
          restorer.submit(() -> {
            state.restore(new SnapshotInput(metadata, new DataInputStream(read)));
            return true;
          });
      written.write(body, 0, 1);
      await().until(() -> read.available() == 0);
      try {
        assertThat(isLocked(state)).isTrue();
        assertThat(supplyAsync(state::appliedIndex))
            .succeedsWithin(PATIENCE)
            .isEqualTo(metadata.index());
        assertThat(supplyAsync(state::hash)).succeedsWithin(PATIENCE);
        assertThat(supplyAsync(state::size)).succeedsWithin(PATIENCE);
        assertThat(supplyAsync(state::revision)).succeedsWithin(PATIENCE).isEqualTo(1L);
        assertThat(supplyAsync(state::featureLevel)).succeedsWithin(PATIENCE).isEqualTo(1);
        written.write(body, 1, body.length - 1);
      } finally {
        written.close();
      }
      restored.get();
      assertThat(isLocked(state)).isFalse();
    }
  }

  private static boolean isLocked(KeyValueState state) {
    return state.readAtOnce(() -> Optional.of(true)).isEmpty();
  }

  @Test
  void aReaderThatWaitsForARestoreSeesTheRestoredState() throws Exception {
    try (StateDriver source = StateDriver.keepingAll();
        StateDriver target = StateDriver.keepingAll();
        ExecutorService restorer = Executors.newSingleThreadExecutor()) {
      source.apply(transaction(0));
      StateCapture capture = source.state.capture();
      SnapshotMetadata metadata = capture.metadata();
      byte[] body = StateDriver.write(capture);
      capture.close();
      var written = new PipedOutputStream();
      var snapshot =
          new SnapshotInput(metadata, new DataInputStream(new PipedInputStream(written)));
      Future<?> restored =
          restorer.submit(() -> {
            target.state.restore(snapshot);
            return true;
          });
      var size = new FutureTask<>(() -> target.state.read(target.state::size));
      var index = new FutureTask<>(() -> target.state.get(Key.of("k")).appliedIndex());
      try (written) {
        await().until(() -> isLocked(target.state));
        for (FutureTask<Long> read : List.of(size, index)) {
          Thread reader = Thread.ofPlatform().start(read);
          await().until(() -> reader.getState() == Thread.State.WAITING);
        }
        written.write(body);
      }
      restored.get();
      assertThat(size.get()).isEqualTo(source.state.size()).isPositive();
      assertThat(index.get()).isEqualTo(metadata.index());
    }
  }
}
