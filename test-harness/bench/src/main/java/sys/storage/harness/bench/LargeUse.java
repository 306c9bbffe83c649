package sys.storage.harness.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sys.storage.harness.bench.compare.EtcdMembers;
import sys.storage.harness.bench.compare.HttpStore;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.Waiting;
import sys.storage.raft.etcd.api.SnapshotResponse;

/** The measurements with a large data set that are the same for both stores. */
final class LargeUse {

  static final Duration LIMIT = Duration.ofMinutes(10);

  private static final Duration WARM_UP = Duration.ofSeconds(10);
  private static final int WARM_UP_READS = 2_000;
  private static final int COUNTS = 5;
  private static final int PAGES = 20;

  private final HttpStore store;
  private final LargeLoad load;
  private final ObjDoubleConsumer<LargeRow> figures;

  LargeUse(HttpStore store, LargeLoad load, ObjDoubleConsumer<LargeRow> figures) {
    this.store = store;
    this.load = load;
    this.figures = figures;
  }

  void fill() {
    long client = clientNanos();
    figures.accept(LargeRow.LOADING, seconds(() -> load.bulk(load.keys().count())));
    figures.accept(LargeRow.LOADING_CLIENT, (clientNanos() - client) / 1e9);
  }

  /** Gets the client and newly started members to compile the paths of single requests. */
  void warmUp() throws InterruptedException {
    IntStream.range(0, WARM_UP_READS).parallel().forEach(_ -> load.read());
    load.during(() -> Await.pause(WARM_UP.toMillis()));
  }

  void steady(Duration length) throws InterruptedException {
    EtcdMembers members = store.members();
    int size = members.processes().size();
    long revision = load.member(0).revision();
    long written = written();
    long machine = LinuxCounters.writtenByMachine();
    long processor = members.processorNanos();
    long client = clientNanos();
    Rate puts = load.during(() -> Await.pause(length.toMillis()));
    double memberMillis = (double) size * length.toMillis();
    figures.accept(LargeRow.CLIENT_CPU, 100.0 * (clientNanos() - client) / length.toNanos());
    figures.accept(LargeRow.CPU, 100.0 * (members.processorNanos() - processor) / length.toNanos());
    figures.accept(LargeRow.DISK, (written() - written) / memberMillis);
    figures.accept(
        LargeRow.MACHINE_DISK, (LinuxCounters.writtenByMachine() - machine) / memberMillis);
    figures.accept(LargeRow.P50, puts.p50Millis());
    figures.accept(LargeRow.P99, puts.p99Millis());
    figures.accept(
        LargeRow.COMPACTED,
        (double)
            IntStream.range(0, size).filter(it -> load.member(it).hasCompacted(revision)).count());
    memory();
  }

  void memory() {
    store
        .members()
        .privateBytes()
        .ifPresent(it -> figures.accept(LargeRow.ANONYMOUS_MEMORY, it / 1e6));
    figures.accept(LargeRow.MEMORY, store.members().residentBytes() / 1e6);
  }

  /** Makes the call of {@code etcdctl snapshot save}, but does not write the bytes to a disk. */
  void saveSnapshot(Consumer<String> progress) {
    long processor = store.members().processorNanos();
    long start = System.nanoTime();
    Iterator<SnapshotResponse> parts = load.member(0).snapshot(LIMIT);
    long bytes = parts.next().getBlob().size();
    long first = System.nanoTime();
    figures.accept(LargeRow.SAVE_WAIT, (first - start) / 1e9);
    for (int part = 0; parts.hasNext(); part++) {
      bytes += parts.next().getBlob().size();
      if (part % 1_000 == 0) {
        progress.accept("    %,d MB received …".formatted(bytes / 1_000_000));
      }
    }
    figures.accept(LargeRow.SAVE_TRANSFER, (System.nanoTime() - first) / 1e9);
    figures.accept(LargeRow.SAVE_SIZE, bytes / 1e6);
    figures.accept(LargeRow.SAVE_CPU, (store.members().processorNanos() - processor) / 1e9);
  }

  /** Reports medians, because the client's first requests of each kind run uncompiled code. */
  void list() {
    MemberClient member = load.member(load.followers().getFirst());
    List<Double> counts =
        Stream.generate(() -> seconds(() -> count(member))).limit(COUNTS).toList();
    figures.accept(LargeRow.COUNT, Spread.of(counts, it -> it * 1e3).median());
    var times = new ArrayList<Double>();
    for (var pages = member.pages(); pages.hasNext() && times.size() < PAGES; ) {
      times.add(seconds(pages::next));
    }
    figures.accept(LargeRow.PAGE, Spread.of(times, it -> it * 1e3).median());
  }

  private void count(MemberClient member) {
    long count = member.count();
    if (count != load.keys().count()) {
      throw new StepFailed(
          "a member counts %,d keys instead of %,d".formatted(count, load.keys().count()));
    }
  }

  /**
   * Kills a member, and reports two times from its new start. A member can pass reads to the leader
   * before its own state is complete.
   */
  void restart(int position, LargeRow serves, LargeRow replayed) {
    MemberClient member = load.member(position);
    long revision = member.revision();
    BackgroundProcess process = store.restart(position);
    double first = seconds(() -> Waiting.until("restarted member", process, LIMIT, member::serves));
    figures.accept(serves, first);
    double rest =
        seconds(() -> Waiting.until("replay", process, LIMIT, () -> member.hasApplied(revision)));
    figures.accept(replayed, first + rest);
  }

  private long written() {
    return store.members().processes().stream().mapToLong(LinuxCounters::written).sum();
  }

  private static long clientNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }

  private static double seconds(Runnable action) {
    long start = System.nanoTime();
    action.run();
    return (System.nanoTime() - start) / 1e9;
  }
}
