package sys.storage.raft.engine.resources.periodic;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;

/**
 * Repeats a check until it is closed. Waking a thread costs more than most checks do, so all checks
 * of a process share one thread, and run at the multiples of their intervals. Thread-safe.
 */
public final class PeriodicCheck implements AutoCloseable {

  private static final long ORIGIN_NANOS = System.nanoTime();
  private static final ScheduledExecutorService TIMER =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("periodic-checks").factory());

  /** Work that may wait for a disk or a peer. */
  public interface Round {
    void run() throws InterruptedException;
  }

  private final Runnable look;
  private volatile boolean closed;

  private PeriodicCheck(Runnable look) {
    this.look = look;
  }

  /** Repeats a look that never blocks. */
  public static PeriodicCheck every(Duration interval, Runnable look) {
    var check = new PeriodicCheck(look);
    whileTrue(interval, check::look);
    return check;
  }

  /**
   * Starts a round on a thread of its own whenever one is due. Rounds overlap neither each other
   * nor the question whether one is due, which must not block.
   */
  public static PeriodicCheck whenDue(
      String name, Duration interval, BooleanSupplier due, Round round) {
    var running = new AtomicBoolean();
    return every(
        interval,
        () -> {
          if (!running.get() && due.getAsBoolean()) {
            running.set(true);
            // A virtual thread would occupy its carrier while the disk hangs.
            ThreadFallback.PROCESS.start(name, () -> run(round, running));
          }
        });
  }

  private static void run(Round round, AtomicBoolean running) {
    try {
      round.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      running.set(false);
    }
  }

  /** Repeats a look that never blocks, for as long as it returns true. */
  public static void whileTrue(Duration interval, BooleanSupplier look) {
    Runnable task =
        () -> {
          if (runReporting(look)) {
            whileTrue(interval, look);
          }
        };
    long delay = delayNanos(System.nanoTime() - ORIGIN_NANOS, interval.toNanos());
    var _ = TIMER.schedule(task, delay, TimeUnit.NANOSECONDS);
  }

  private static boolean runReporting(BooleanSupplier look) {
    try {
      return look.getAsBoolean();
    } catch (RuntimeException | Error failure) { // The executor would swallow it.
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
      return false;
    }
  }

  /**
   * Skips an instant that is very near, because some checks measure time by counting their looks.
   */
  static long delayNanos(long now, long interval) {
    return Math.ceilDiv(now + interval / 2, interval) * interval - now;
  }

  /** Adds a look between the regular ones. */
  public void lookNow() {
    TIMER.execute(() -> runReporting(this::look));
  }

  private boolean look() {
    if (!closed) {
      look.run();
    }
    return !closed;
  }

  @Override
  public void close() {
    closed = true;
  }
}
