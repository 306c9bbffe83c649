package sys.storage.raft.server.admin.fault;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import sys.storage.raft.engine.member.UncaughtErrors;

/**
 * Delivers messages after a delay, on a single thread. Messages with the same delay keep their
 * order. The number of delayed messages is bounded. Excess messages are dropped, as on a real
 * network.
 */
final class DelayedMessageScheduler implements AutoCloseable {

  private static final int MAX_MESSAGES = 4_096;

  private final ScheduledThreadPoolExecutor clock =
      new ScheduledThreadPoolExecutor(
          1, work -> Thread.ofPlatform().daemon().name("held-messages").unstarted(work));
  private final AtomicInteger held = new AtomicInteger();

  DelayedMessageScheduler() {
    clock.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Delivers a message after the delay, or drops it if too many messages are waiting. */
  void deliverAfter(long nanos, Runnable delivery) {
    if (held.incrementAndGet() > MAX_MESSAGES) {
      held.decrementAndGet();
      return;
    }
    schedule(
        nanos,
        () -> {
          held.decrementAndGet();
          delivery.run();
        });
  }

  /** Runs a task after the delay, unless this object is closed first. */
  void schedule(long nanos, Runnable work) {
    if (!clock.isShutdown()) {
      var _ = clock.schedule(UncaughtErrors.reporting(work), nanos, TimeUnit.NANOSECONDS);
    }
  }

  /** Drops the messages that are still delayed. */
  @Override
  public void close() {
    clock.shutdownNow();
  }
}
