package sys.storage.raft.node.store;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import sys.storage.raft.node.member.UncaughtErrors;

/**
 * Times out futures that take too long. One thread checks all of them periodically. This is cheaper
 * than a timer per future, which would wake a thread twice for every request: once when the timer
 * is set and once when it is cancelled.
 */
final class TimeoutSweeper implements AutoCloseable {

  private static final long LOOK_INTERVAL_MILLIS = 200;

  private record Awaited(long sinceNanos, CompletableFuture<?> answer) {}

  private final long limitNanos;

  private final Queue<Awaited> awaited = new ConcurrentLinkedQueue<>();
  private final Thread watcher;
  private volatile boolean parked;

  /**
   * @param limitMillis the time after which a future fails with a {@link TimeoutException}
   */
  TimeoutSweeper(long limitMillis) {
    this.limitNanos = limitMillis * 1_000_000;

    this.watcher =
        Thread.ofVirtual().name("answer-limit").start(UncaughtErrors.reporting(this::look));
  }

  /** Starts the timeout for a future. */
  void watch(CompletableFuture<?> answer) {
    if (answer.isDone()) {
      return;
    }
    awaited.add(new Awaited(System.nanoTime(), answer));
    if (parked) {
      LockSupport.unpark(watcher);
    }
  }

  private void look() {
    try {
      while (true) {
        Thread.sleep(LOOK_INTERVAL_MILLIS);
        parkIfIdle();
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
  private void parkIfIdle() {
    parked = true;
    if (awaited.isEmpty()) {
      LockSupport.park(this);
    }
    parked = false;
  }

  private boolean isTooLate(Awaited one) {
    return System.nanoTime() - one.sinceNanos() > limitNanos
        && one.answer().completeExceptionally(new TimeoutException());
  }

  @Override
  public void close() {
    watcher.interrupt();
  }
}
