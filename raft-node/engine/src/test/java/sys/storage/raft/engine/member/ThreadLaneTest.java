package sys.storage.raft.engine.member;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreadLaneTest {

  private static final int BRINGERS = 8;
  private static final int ITEMS = 20_000;

  private final BlockingQueue<Throwable> faults = new LinkedBlockingQueue<>();
  private final List<ThreadLane> lanes = new ArrayList<>();

  private final FatalErrorHandler fatal =
      new FatalErrorHandler() {
        @Override
        public void storageFailed(Throwable cause) {
          faults.add(cause);
        }

        @Override
        public void restartAs(String role) {
          throw new IllegalStateException("nobody decides here");
        }

        @Override
        public void threadDied(Thread thread, Throwable cause) {
          faults.add(cause);
        }

        @Override
        public void invariantViolated(Throwable cause) {
          faults.add(cause);
        }
      };

  /** Gives each item to a consumer, one at a time. */
  private static class Items implements Work {
    final LaneQueue<Integer> queue;
    private final Consumer<Integer> consumer;
    private List<Integer> taken = List.of();

    Items(Lane lane, Consumer<Integer> consumer) {
      this.queue = new LaneQueue<>(lane);
      this.consumer = consumer;
    }

    @Override
    public long restNanos() {
      return queue.restNanos();
    }

    /** Negative items take long. */
    @Override
    public boolean isShort() {
      return queue.sum(item -> item < 0 ? 1 : 0) == 0;
    }

    @Override
    public boolean take() {
      taken = queue.takeAll();
      return !taken.isEmpty();
    }

    @Override
    public void carryOut() {
      taken.forEach(consumer);
    }
  }

  private ThreadLane lane(boolean takesHelp) {
    var lane = new ThreadLane("tested", fatal, takesHelp);
    lanes.add(lane);
    return lane;
  }

  private LaneQueue<Integer> begin(boolean takesHelp, Consumer<Integer> consumer) {
    ThreadLane lane = lane(takesHelp);
    var items = new Items(lane, consumer);
    lane.begin(items);
    return items.queue;
  }

  @AfterEach
  void end() {
    lanes.forEach(ThreadLane::end);
  }

  /** Brings items until the lane was idle when one came: that one is done before add returns. */
  private static Thread doerOfAnIdleLane(boolean takesHelp, ThreadLaneTest test)
      throws InterruptedException {
    var doers = new LinkedBlockingQueue<Thread>();
    LaneQueue<Integer> queue = test.begin(takesHelp, _ -> doers.add(Thread.currentThread()));
    Thread doer;
    int tries = 0;
    do {
      queue.add(1);
      doer = doers.take();
    } while (takesHelp && doer != Thread.currentThread() && ++tries < ITEMS);
    return doer;
  }

  @Test
  void aThreadThatBringsWorkToAnIdleLaneDoesIt() throws InterruptedException {
    assertThat(doerOfAnIdleLane(true, this)).isSameAs(Thread.currentThread());
  }

  @Test
  void longWorkIsLeftToTheLanesThread() throws InterruptedException {
    assertThat(doerOfAnIdleLane(false, this).getName()).isEqualTo("tested");
  }

  @Test
  void soIsWorkThatTakesLongOnlyThisTime() throws InterruptedException {
    var doers = new LinkedBlockingQueue<Thread>();
    LaneQueue<Integer> queue = begin(true, _ -> doers.add(Thread.currentThread()));
    for (int i = 0; i < 100; i++) {
      queue.add(-1);
      assertThat(doers.take().getName()).isEqualTo("tested");
    }
  }

  @Test
  void longWorkThatArrivesJustAfterAHelperHasCheckedIsLeftToTheLanesThread()
      throws InterruptedException {
    Thread helper = Thread.currentThread();
    var doers = new LinkedBlockingQueue<Thread>();
    var added = new AtomicBoolean();
    ThreadLane lane = lane(true);
    var items =
        new Items(
            lane,
            item -> {
              if (item < 0) {
                doers.add(Thread.currentThread());
              }
            }) {
          @Override
          public long restNanos() {
            if (Thread.currentThread() == helper && !added.getAndSet(true)) {
              queue.add(-1);
            }
            return super.restNanos();
          }
        };
    lane.begin(items);

    await("a round of the helper")
        .until(() -> {
          items.queue.add(1);
          return added.get();
        });

    assertThat(doers.take().getName()).isEqualTo("tested");
  }

  /** Otherwise a leader would look at its log for each of the answers that came together. */
  @Test
  void workSubmittedTogetherRunsAfterwards() throws InterruptedException {
    var doers = new LinkedBlockingQueue<Thread>();
    LaneQueue<Integer> queue = begin(true, _ -> doers.add(Thread.currentThread()));
    var doneMeanwhile = new AtomicInteger();
    var helped = false;
    for (int tries = 0; !helped && tries < ITEMS; tries++) {
      ThreadLane.helpAfter(() -> {
        queue.add(1);
        queue.add(2);
        doneMeanwhile.set(doers.size());
      });
      Set<Thread> both = Set.copyOf(List.of(doers.take(), doers.take()));
      helped = both.equals(Set.of(Thread.currentThread()));
    }
    assertThat(helped).isTrue();
    assertThat(doneMeanwhile).hasValue(0);
  }

  @Test
  void aThreadThatMayBeInterruptedOrHeldUpDoesNotHelp() throws InterruptedException {
    var doers = new LinkedBlockingQueue<Thread>();
    LaneQueue<Integer> queue = begin(true, _ -> doers.add(Thread.currentThread()));
    Thread.startVirtualThread(() -> queue.add(1)).join();
    assertThat(doers.take().getName()).isEqualTo("tested");
    Thread.currentThread().interrupt();
    queue.add(2);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(doers.take().getName()).isEqualTo("tested");
  }

  @Test
  void aThreadThatOnlyWakesALaneDoesNotDoItsWork() throws InterruptedException {
    ThreadLane lane = lane(true);
    var later = new Later();
    lane.begin(later);
    for (int i = 0; i < 100; i++) {
      later.ordered = true;
      lane.wake();
      later.doers.take();
      assertThat(later.taker.getName()).isEqualTo("tested");
    }
  }

  /** Two lanes that bring each other work, and threads that bring it to both. */
  @Test
  void eachItemIsDoneOnceAndAloneWhoeverComes() throws InterruptedException {
    var inside = new AtomicInteger();
    var together = new AtomicInteger();
    var done = new CountDownLatch(2 * BRINGERS * ITEMS);
    LaneQueue<Integer> second = begin(true, _ -> done.countDown());
    LaneQueue<Integer> first =
        begin(
            true,
            item -> {
              if (inside.incrementAndGet() > 1) {
                together.incrementAndGet();
              }
              second.add(item);
              done.countDown();
              inside.decrementAndGet();
            });
    for (int i = 0; i < BRINGERS; i++) {
      Thread.ofPlatform()
          .start(() -> {
            for (int item = 0; item < ITEMS; item++) {
              first.add(item);
            }
          });
    }
    done.await();
    assertThat(together).hasValue(0);
    assertThat(faults).isEmpty();
  }

  /** Work that is due a moment after it was ordered. */
  private static final class Later implements Work {
    private static final long MOMENT_NANOS = 1_000_000;

    private final BlockingQueue<Thread> doers = new LinkedBlockingQueue<>();
    private volatile boolean ordered;
    private volatile Thread taker = new Thread();
    private long dueNanos = UNTIL_WOKEN;

    @Override
    public long restNanos() {
      return ordered ? 0 : dueNanos == UNTIL_WOKEN ? UNTIL_WOKEN : dueNanos - System.nanoTime();
    }

    @Override
    public boolean take() {
      return true;
    }

    @Override
    public void carryOut() {
      if (ordered) {
        ordered = false;
        taker = Thread.currentThread();
        dueNanos = System.nanoTime() + MOMENT_NANOS;
      } else {
        dueNanos = UNTIL_WOKEN;
        doers.add(Thread.currentThread());
      }
    }
  }

  @Test
  void theLanesThreadKeepsTheTimeThatAHelperFound() throws InterruptedException {
    ThreadLane lane = lane(true);
    var later = new Later();
    lane.begin(later);
    while (later.taker != Thread.currentThread()) {
      later.ordered = true;
      lane.help();
      assertThat(later.doers.take().getName()).isEqualTo("tested");
    }
  }

  @Test
  void aFailureOnAnyThreadEndsTheMember() {
    LaneQueue<Integer> queue =
        begin(
            true,
            _ -> {
              throw new StackOverflowError("on purpose");
            });
    while (faults.isEmpty()) {
      try {
        queue.add(1);
      } catch (StackOverflowError e) {
        assertThat(faults).contains(e);
      }
    }
    assertThat(faults.remove()).hasMessage("on purpose");
  }
}
