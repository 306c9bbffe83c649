package sys.storage.harness.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import sys.storage.harness.bench.SnapshotCycle.Reading;
import sys.storage.harness.bench.compare.RaftStore;
import sys.storage.harness.patience.Patience;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.StepFailed;

/** Drives the members of a large RaftCluster to their own snapshots, and measures those. */
final class LargeSnapshots {

  private static final Duration QUIET = Duration.ofSeconds(10);

  /** A member needs this time to refresh its gauges. Rare polls also cost it little. */
  private static final long POLL_MILLIS = 200;

  private static final double HALF_CYCLE = 0.5;

  private final RaftStore store;
  private final LargeLoad load;
  private final ObjDoubleConsumer<LargeRow> figures;

  LargeSnapshots(RaftStore store, LargeLoad load, ObjDoubleConsumer<LargeRow> figures) {
    this.store = store;
    this.load = load;
    this.figures = figures;
  }

  /** Waits until no member writes a snapshot, and returns the members' readings. */
  List<Reading> settle() {
    return positions().mapToObj(this::awaitSaved).toList();
  }

  void countSince(List<Reading> before) {
    figures.accept(
        LargeRow.STEADY_SNAPSHOTS,
        (double) positions().filter(it -> read(it).hasBegunSnapshotSince(before.get(it))).count());
  }

  void measureCycle() throws InterruptedException {
    int leader = load.leader();
    // The first cycle also holds the log that loaded the data, so it is longer than all later ones.
    Reading loaded = awaitSaved(leader);
    writeUntil(leader, loaded, it -> it.hasBegunSnapshotSince(loaded));
    Reading first = awaitSaved(leader);
    List<Reading> approach = writeUntil(leader, first, it -> it.hasBegunSnapshotSince(first));
    Reading due = approach.get(approach.size() - 2);
    var after = new ArrayList<Reading>();
    Rate puts = load.during(() -> after.add(awaitSaved(leader)));
    if (after.getFirst().snapshotIndex() == first.snapshotIndex()) {
      throw new StepFailed("the leader has given up its snapshot");
    }
    // The snapshot of a small store can end before the first put.
    if (approach.getLast().saving()) {
      figures.accept(LargeRow.SNAPSHOT_P99, puts.p99Millis());
    }
    load.during(() -> {
      after.add(awaitRefresh(leader));
      Await.pause(QUIET.toMillis());
      after.add(awaitRefresh(leader));
    });
    var cycle = new SnapshotCycle(due, after.get(1), after.get(2));
    figures.accept(LargeRow.CYCLE_LOG, due.logBytes() / 1e6);
    figures.accept(LargeRow.SNAPSHOT_TIME, after.getFirst().seconds() - due.seconds());
    figures.accept(LargeRow.SNAPSHOT_DISK, cycle.snapshotBytes() / 1e6);
    figures.accept(LargeRow.QUIET_DISK, cycle.quietBytesPerSecond() / 1e3);
    figures.accept(LargeRow.CYCLE_TIME, cycle.seconds());
    figures.accept(LargeRow.CYCLE_DISK, cycle.bytesPerSecond() / 1e3);
  }

  /** Writes until a member has saved the snapshot of the cycle that the leader has just ended. */
  void saveAt(int position) {
    Reading first = awaitSaved(position);
    if (first.dueRatio() > HALF_CYCLE) {
      writeUntil(position, first, it -> it.hasBegunSnapshotSince(first));
      awaitSaved(position);
    }
  }

  /** Writes until a follower is about to start a snapshot, and returns the follower's position. */
  int growLongestLog() {
    int follower =
        Collections.max(
            load.followers(), Comparator.comparingDouble(it -> awaitSaved(it).dueRatio()));
    Reading last = writeUntil(follower, read(follower), Reading::isAlmostDue).getLast();
    figures.accept(LargeRow.LONGEST_LOG, last.logBytes() / 1e6);
    return follower;
  }

  /** Returns all readings. The steps shrink as the snapshot nears, so that none overshoots. */
  private List<Reading> writeUntil(int position, Reading first, Predicate<Reading> reached) {
    var readings = new ArrayList<>(List.of(first));
    Patience patience = Patience.of(LargeUse.LIMIT);
    while (!reached.test(readings.getLast())) {
      if (patience.isExhausted()) {
        throw new StepFailed("no snapshot became due within " + patience);
      }
      double shareOfKeys = Math.max(0.001, (1 - readings.getLast().dueRatio()) / 8);
      load.bulk((int) Math.ceil(shareOfKeys * load.keys().count()));
      Await.pause(POLL_MILLIS);
      readings.add(read(position));
    }
    return readings;
  }

  private Reading awaitSaved(int position) {
    return Await.value(
        "the end of a snapshot",
        LargeUse.LIMIT,
        () -> {
          Await.pause(POLL_MILLIS);
          return Optional.of(read(position)).filter(it -> !it.saving());
        },
        () -> "member %d is still writing it".formatted(position + 1));
  }

  /** Under a light load, the gauges can be a second old, which would distort their growth rates. */
  private Reading awaitRefresh(int position) {
    double stale = read(position).dueRatio();
    return Await.value(
        "a change of raft_snapshot_due_ratio",
        LargeUse.LIMIT,
        () -> Optional.of(read(position)).filter(it -> it.dueRatio() != stale),
        () -> "it stays at " + stale);
  }

  private IntStream positions() {
    return IntStream.range(0, store.members().processes().size());
  }

  private Reading read(int position) {
    long written = LinuxCounters.written(store.members().processes().get(position));
    ToDoubleFunction<String> metrics = store.metrics(position);
    return new Reading(
        System.nanoTime() / 1e9,
        (double) written,
        metrics.applyAsDouble("raft_log_unsaved_bytes"),
        metrics.applyAsDouble("raft_snapshot_due_ratio"),
        (long) metrics.applyAsDouble("raft_snapshot_index"),
        metrics.applyAsDouble("raft_snapshot_in_progress") > 0);
  }
}
