package sys.storage.raft.node.store;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import sys.storage.raft.node.member.UncaughtErrors;

/**
 * Times out futures that take too long. One thread checks all of them periodically. This is cheaper
 * than a timer per future, which would wake a thread twice for every request: once when the timer
 * is set and once when it is cancelled.
 *
 * <p>Two kinds of time do not count, because they say nothing about the cluster. While the process
 * is paused, an answer may arrive and only needs to be read. While the member or its leader
 * executes a long command, later commands must wait for it.
 */
final class TimeoutSweeper implements AutoCloseable {

  private static final long LOOK_INTERVAL_MILLIS = 200;

  /** A longer interval means that the process was paused. */
  private static final long LONGEST_INTERVAL_NANOS = 1_000_000_000;

  /** A future times out after this long, even if none of the time has counted. */
  private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private record Awaited(long sinceNanos, long excusedBefore, CompletableFuture<?> answer) {}

  private final long limitNanos;
  private final BooleanSupplier busy;

  private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
  private final Thread watcher;
  private volatile boolean parked;

  /** The total time that has not counted. */
  private final AtomicLong excusedNanos = new AtomicLong();

  /**
   * @param limitMillis the time after which a future fails with a {@link TimeoutException}
   * @param busy whether the cluster is doing work that the futures must wait for
   */
  TimeoutSweeper(long limitMillis, BooleanSupplier busy) {
    this.busy = busy;
    this.limitNanos = limitMillis * 1_000_000;

    this.watcher =
        Thread.ofVirtual().name("answer-limit").start(UncaughtErrors.reporting(this::look));
  }

  /** Starts the timeout for a future. */
  void watch(CompletableFuture<?> answer) {
    watch(answer, 0);
  }

  /** Starts a timeout that is longer than the limit. */
  void watch(CompletableFuture<?> answer, long extraNanos) {
    if (answer.isDone()) {
      return;
    }
    awaited.add(new Awaited(System.nanoTime() + extraNanos, excusedNanos.get(), answer));
    if (parked) {
      LockSupport.unpark(watcher);
    }
  }

  private void look() {
    try {
      while (true) {
        parkWhileIdle();
        long before = System.nanoTime();
        Thread.sleep(LOOK_INTERVAL_MILLIS);
        long slept = System.nanoTime() - before;
        excusedNanos.addAndGet(
            busy.getAsBoolean() ? slept : Math.max(0, slept - LONGEST_INTERVAL_NANOS));
        awaited.removeIf(one -> one.answer().isDone() || isTooLate(one));
      }
    } catch (InterruptedException e) {
      // The store is closing.
    }
  }

  /**
   * Parks the thread while there is no future to watch. {@code parked} is set before the queue is
   * read, so that a concurrent {@link #watch} is never missed: either this method sees the new
   * future, or {@code watch} sees the flag and unparks the thread.
   */
  private void parkWhileIdle() {
    parked = true;
    // A virtual thread that has slept returns from its next park at once.
    while (awaited.isEmpty() && !Thread.currentThread().isInterrupted()) {
      LockSupport.park(this);
    }
    parked = false;
  }

  private boolean isTooLate(Awaited one) {
    long waited = System.nanoTime() - one.sinceNanos();
    long counted = waited - (excusedNanos.get() - one.excusedBefore());
    return (counted > limitNanos || waited > LONGEST_WAIT_NANOS)
        && one.answer().completeExceptionally(new TimeoutException());
  }

  @Override
  public void close() {
    watcher.interrupt();
  }
}
