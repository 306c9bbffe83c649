package sys.storage.harness.bench;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;
import sys.storage.harness.bench.compare.Figure;
import sys.storage.harness.bench.compare.HttpStore;
import sys.storage.harness.bench.compare.RaftStore;
import sys.storage.harness.bench.compare.StoreStarter;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Compares with etcd on a large data set under a light load. Each store is filled once.
 *
 * <p>Five members need up to eight times the data size in memory, so {@code make bench} leaves this
 * benchmark out. They have a large volume here. On one of 2.5 times the data they would save
 * snapshots more often, load more slowly and write more.
 *
 * <p>Lists are read at a follower, as medians of 20 pages and five counts. Memory is the resident
 * memory of the largest member; Linux can reclaim the pages of etcd's mapped file. A put's time
 * includes its retries.
 *
 * <p>A restart lasts from the start of the process to a linearizable read, which a RaftCluster
 * member passes to the leader while it replays its log. For the longest log, transactions run until
 * a follower has reached 97 % of its limit for a snapshot. A log of single puts has more entries,
 * and can take longer to replay.
 */
final class Large {

  private static final int KEYS_PER_MEGABYTE = (1 << 20) / LargeLoad.VALUE_BYTES;

  private final StoreStarter stores;
  private final Terminal terminal;
  private final Results results;
  private final BenchOptions options;
  private final LargeTable table = new LargeTable();
  private final List<Figure> measured = new ArrayList<>();

  Large(StoreStarter stores, Terminal terminal, Results results, BenchOptions options) {
    this.stores = stores;
    this.terminal = terminal;
    this.results = results;
    this.options = options;
  }

  void run() throws IOException, InterruptedException {
    try {
      for (Kind kind : options.stores()) {
        try (HttpStore store =
            stores.startLarge(
                kind, options.megabytes(), options.single() ? 1 : HttpStore.MEMBERS)) {
          measure(store, (row, value) -> report(kind, store.name(), row, value));
        }
      }
    } finally {
      terminal.line();
      table.lines(options.megabytes()).forEach(terminal::line);
    }
    if (table.bars().isEmpty()) {
      results.updatePage();
    } else {
      results.draw(
          "large",
          "%,d MB of data, as multiples of etcd's figures".formatted(options.megabytes()),
          table.bars());
    }
  }

  private void measure(HttpStore store, ObjDoubleConsumer<LargeRow> figures)
      throws IOException, InterruptedException {
    var keys = new ExpectedKeys(options.megabytes() * KEYS_PER_MEGABYTE);
    Path logs = options.directory().resolve("large-logs");
    terminal.line("  %s, %,d values of 2 KiB".formatted(store.name(), keys.count()));
    try (var load = new LargeLoad(store.members().addresses(), keys)) {
      long term = load.term();
      runSteps(store, load, figures);
      figures.accept(LargeRow.ELECTIONS, (double) (load.term() - term));
      figures.accept(LargeRow.FAILURES, (double) load.failures());
    } catch (StepFailed | StatusRuntimeException | LaboratoryException | UncheckedIOException e) {
      throw new LaboratoryException(
          "%s: %s; the members' logs are in %s".formatted(store.name(), e.getMessage(), logs), e);
    } finally {
      keepLogs(store, logs);
    }
  }

  private void runSteps(HttpStore store, LargeLoad load, ObjDoubleConsumer<LargeRow> figures)
      throws InterruptedException {
    Duration length = Duration.ofSeconds(options.quick() ? 15 : 90);
    var use = new LargeUse(store, load, figures);
    terminal.progress("    loading …");
    use.fill();
    if (options.single()) {
      use.memory();
      terminal.progress("    waiting for the snapshot …");
      use.saveSnapshot(terminal::progress);
      return;
    }
    use.warmUp();
    if (store instanceof RaftStore ours) {
      var snapshots = new LargeSnapshots(ours, load, figures);
      List<SnapshotCycle.Reading> before = snapshots.settle();
      use.steady(length);
      snapshots.countSince(before);
      use.list();
      int restarted = load.followers().getFirst();
      use.restart(restarted, LargeRow.RESTART, LargeRow.REPLAYED);
      snapshots.measureCycle();
      snapshots.saveAt(restarted);
      use.restart(restarted, LargeRow.SAVED_RESTART, LargeRow.SAVED_REPLAYED);
      use.restart(snapshots.growLongestLog(), LargeRow.LONGEST_RESTART, LargeRow.LONGEST_REPLAYED);
      use.warmUp();
      new LargeScaling(ours, load, figures).run();
    } else {
      use.steady(length);
      use.list();
      use.restart(load.followers().getFirst(), LargeRow.RESTART, LargeRow.REPLAYED);
    }
  }

  private static void keepLogs(HttpStore store, Path directory) throws IOException {
    Files.createDirectories(directory);
    for (BackgroundProcess member : store.members().processes()) {
      Path log = member.log();
      if (Files.exists(log)) { // Ctrl-C removes the cluster from another thread.
        Files.copy(log, directory.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private void report(Kind kind, String store, LargeRow row, double value) {
    terminal.line("    %-58s %s".formatted(row.text, row.format(value)));
    table.add(kind, row, value);
    measured.add(new Figure(store, row.text, row.unit, value));
    try {
      results.write(
          "large.json",
          Map.of("megabytes", options.megabytes(), "table", table.lines(options.megabytes())),
          measured);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
