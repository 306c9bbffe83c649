package sys.storage.harness.bench;

import com.google.common.collect.Streams;
import java.time.Duration;
import java.util.List;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.IntStream;
import sys.storage.harness.bench.compare.RaftStore;
import sys.storage.harness.testbed.cluster.Await;

/** Scales a large RaftCluster 3 -> 5 -> 3 under load, and verifies the data of each member. */
final class LargeScaling {

  /** The load outlasts a step by more than an election timeout, to catch a late disturbance. */
  private static final Duration AFTERMATH = Duration.ofSeconds(3);

  private final RaftStore store;
  private final LargeLoad load;
  private final ObjDoubleConsumer<LargeRow> figures;

  LargeScaling(RaftStore store, LargeLoad load, ObjDoubleConsumer<LargeRow> figures) {
    this.store = store;
    this.load = load;
    this.figures = figures;
  }

  void run() throws InterruptedException {
    long term = load.term();
    figures.accept(LargeRow.SCALE_OUT_PAUSE, resize(5, LargeRow.SCALE_OUT).maxMillis());
    IntStream.of(4, 5).parallel().forEach(this::verify);
    figures.accept(LargeRow.SCALE_IN_PAUSE, resize(3, LargeRow.SCALE_IN).maxMillis());
    figures.accept(LargeRow.SCALING_ELECTIONS, (double) (load.term() - term));
    IntStream.of(1, 2, 3).parallel().forEach(this::verify);
    figures.accept(LargeRow.VERIFIED, load.keys().count());
  }

  private Rate resize(int voters, LargeRow row) throws InterruptedException {
    return load.during(() -> {
      long start = System.nanoTime();
      store.resize(voters, LargeUse.LIMIT);
      figures.accept(row, (System.nanoTime() - start) / 1e9);
      Await.pause(AFTERMATH.toMillis());
    });
  }

  /** Reads all values from a member. Numbers begin at 1. */
  private void verify(int number) {
    try (var member = new MemberClient(store.members().addresses().get(number - 1))) {
      // A new voter has the snapshot on its disk, but may still be loading it.
      long revision = load.member(load.leader()).revision();
      Await.until(
          "the data of member " + number,
          LargeUse.LIMIT,
          () -> member.hasApplied(revision),
          () -> "it has not reached revision " + revision);
      load.keys().verify("member " + number, Streams.stream(member.pages()).flatMap(List::stream));
    }
  }
}
