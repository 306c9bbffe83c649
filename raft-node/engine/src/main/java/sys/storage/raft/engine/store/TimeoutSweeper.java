package sys.storage.raft.engine.store;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import sys.storage.raft.engine.member.Scheduler;

/**
 * Times out futures that take too long. One periodic task checks all of them. This is cheaper than
 * a timer per future, which would wake a thread twice for every request: once when the timer is set
 * and once when it is cancelled. Thread-safe.
 *
 * <p>Two kinds of time do not count, because they say nothing about the cluster. While the process
 * is paused, an answer may arrive and only needs to be read. While the member or its leader
 * executes a long command, later commands must wait for it.
 */
final class TimeoutSweeper {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** A longer interval means that the process was paused. */
  private static final long LONGEST_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A future times out after this long, even if none of the time has counted. */
  private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final CompletableFuture<?> ANSWERED = CompletableFuture.completedFuture(true);

  /** A further reason to end a wait. Each sweep asks once, and sweeps never overlap. */
  @FunctionalInterface
  interface EarlyEnd {
    EarlyEnd NEVER = _ -> false;

    /**
     * @param busy whether the time since the last sweep has not counted
     */
    boolean isReached(boolean busy);
  }

  private final class Awaited {
    private final long sinceNanos;
    private final long excusedBefore = excusedNanos.get();
    private final EarlyEnd early;
    private volatile CompletableFuture<?> answer;

    private Awaited(CompletableFuture<?> answer, long extraNanos, EarlyEnd early) {
      this.sinceNanos = scheduler.nanos() + extraNanos;
      this.early = early;
      this.answer = answer;
    }
  }

  private final Scheduler scheduler;
  private final long limitNanos;
  private final BooleanSupplier busy;
  private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** The total time that has not counted. */
  private final AtomicLong excusedNanos = new AtomicLong();

  /**
   * @param limitMillis the time after which a future fails with a {@link TimeoutException}
   * @param busy whether the cluster is doing work that the futures must wait for
   */
  TimeoutSweeper(Scheduler scheduler, long limitMillis, BooleanSupplier busy) {
    this.scheduler = scheduler;
    this.busy = busy;
    this.limitNanos = TimeUnit.MILLISECONDS.toNanos(limitMillis);
  }

  /** Starts the timeout for a future. */
  void watch(CompletableFuture<?> answer) {
    watch(answer, 0, EarlyEnd.NEVER);
  }

  /**
   * @param extraNanos extends the limit for this future
   */
  void watch(CompletableFuture<?> answer, long extraNanos, EarlyEnd early) {
    if (!answer.isDone()) {
      awaited.add(new Awaited(answer, extraNanos, early));
      schedule();
    }
  }

  /** Returns a future with the answer, or with {@code late} after a timeout. */
  <T> CompletableFuture<T> orElse(CompletableFuture<T> answer, EarlyEnd early, T late) {
    var one = new Awaited(answer, 0, early);
    awaited.add(one);
    schedule();
    return answer.handle((result, failure) -> {
      one.answer = ANSWERED; // A large reply must not stay on the heap until the next sweep.
      if (failure == null) {
        return result;
      }
      requireTimeout(failure);
      return late;
    });
  }

  private void schedule() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      long now = scheduler.nanos();
      scheduler.after(INTERVAL_NANOS, () -> sweep(scheduler.nanos() - now));
    }
  }

  private void sweep(long passedNanos) {
    awaited.removeIf(one -> one.answer.isDone());
    // A follower asks its leader whether it is busy, which is useless if no future waits.
    boolean excused = !awaited.isEmpty() && busy.getAsBoolean();
    excusedNanos.addAndGet(
        excused ? passedNanos : Math.max(0, passedNanos - LONGEST_INTERVAL_NANOS));
    awaited.removeIf(one -> one.answer.isDone() || timesOut(one, excused));
    // The flag is cleared before the queue is read, so a concurrent watch() is never missed.
    scheduled.set(false);
    if (!awaited.isEmpty()) {
      schedule();
    }
  }

  private boolean timesOut(Awaited one, boolean excused) {
    long waited = scheduler.nanos() - one.sinceNanos;
    long counted = waited - (excusedNanos.get() - one.excusedBefore);
    return (counted > limitNanos || waited > LONGEST_WAIT_NANOS || one.early.isReached(excused))
        && one.answer.completeExceptionally(new TimeoutException());
  }

  /** Rethrows any failure other than a timeout. */
  static void requireTimeout(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (!(cause instanceof TimeoutException)) {
      throw new CompletionException(cause);
    }
  }
}
