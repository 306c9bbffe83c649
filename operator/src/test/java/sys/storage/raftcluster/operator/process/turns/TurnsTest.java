package sys.storage.raftcluster.operator.process.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TurnsTest {

  private final AtomicLong nanos = new AtomicLong();
  private final Turns turns = new Turns(nanos::get);
  private final List<String> begun = new CopyOnWriteArrayList<>();
  private final Semaphore ends = new Semaphore(0, true);

  @AfterEach
  void endAll() {
    turns.close();
    ends.release(10_000);
  }

  /**
   * Starts a pass that lasts until the test ends it, and returns once it has begun or is queued.
   */
  private void pass(Lane lane, String namespace, String cluster, boolean callsMember) {
    int before = begun.size() + turns.waiting(lane);
    Turns.Work<Boolean, RuntimeException> lasting =
        () -> {
          begun.add(namespace + "/" + cluster);
          ends.acquire();
          return true;
        };
    Thread.startVirtualThread(
        new FutureTask<>(() ->
            turns.take(
                lane,
                namespace,
                cluster,
                callsMember ? () -> Turns.whileWaiting(lasting) : lasting)));
    await("the pass")
        .pollInterval(Duration.ofMillis(1))
        .until(() -> begun.size() + turns.waiting(lane) > before);
  }

  private void fillRoutineTurns(Lane lane) {
    turns.open();
    IntStream.range(0, Turns.POOL).forEach(it -> pass(lane, "n" + it, "c", false));
  }

  private String next() {
    int before = begun.size();
    ends.release();
    await("the next pass").until(() -> begun.size() > before);
    return begun.getLast();
  }

  @Test
  void passesThatWaitForMembersHoldNoTurn() {
    turns.open();
    IntStream.range(0, 5 * Turns.POOL).forEach(it -> pass(Lane.CHECKS, "a", "silent" + it, true));
    pass(Lane.CHECKS, "a", "healthy", false);
    assertThat(begun).contains("a/healthy");
  }

  @Test
  void oneClusterGetsOnlyAFewCallsAtOnce() {
    turns.open();
    IntStream.range(0, 10).forEach(_ -> pass(Lane.USERS, "a", "slow", true));
    assertThat(begun).hasSize(Turns.PER_CLUSTER);
  }

  @Test
  void urgentWorkDoesNotWaitForRoutineWork() {
    fillRoutineTurns(Lane.BACKUPS);
    pass(Lane.CHECKS, "a", "idle", false);
    pass(Lane.URGENT, "a", "scaling", false);
    assertThat(begun).contains("a/scaling").doesNotContain("a/idle");
  }

  @Test
  void aNamespaceWhoseCallsHangLeavesTurnsForOthers() {
    turns.open();
    IntStream.range(0, 2 * Turns.POOL).forEach(it -> pass(Lane.URGENT, "hung", "c" + it, false));
    pass(Lane.URGENT, "other", "c", false);
    assertThat(begun).contains("other/c");
  }

  @Test
  void aFloodWaitsOnlyBehindItself() {
    fillRoutineTurns(Lane.USERS);
    IntStream.range(0, 20).forEach(_ -> pass(Lane.USERS, "a", "flood", false));
    pass(Lane.USERS, "a", "neighbour", false);
    pass(Lane.USERS, "b", "stranger", false);
    assertThat(List.of(next(), next(), next()))
        .containsExactly("a/flood", "b/stranger", "a/neighbour");
  }

  @Test
  void theLaneThatHasHadTheLeastTimeComesNext() {
    fillRoutineTurns(Lane.CHECKS);
    pass(Lane.CHECKS, "a", "more", false);
    pass(Lane.BACKUPS, "a", "first", false);
    nanos.set(1_000);
    assertThat(next()).isEqualTo("a/first");
  }

  @Test
  void noPassBeginsBeforeTheCachesAreFilled() {
    pass(Lane.URGENT, "a", "c", false);
    assertThat(begun).isEmpty();
    turns.open();
    await("the pass").until(() -> begun.contains("a/c"));
  }

  @Test
  void aQueueThatDoesNotMoveIsMeasured() {
    fillRoutineTurns(Lane.USERS);
    nanos.set(5);
    assertThat(turns.standstill()).isZero();
    pass(Lane.USERS, "a", "c", false);
    nanos.set(12);
    assertThat(turns.longestWait(Lane.USERS)).hasNanos(7);
    assertThat(turns.standstill()).hasNanos(12);
  }
}
