package sys.storage.raft.engine.member;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sys.storage.raft.engine.resources.periodic.PeriodicCheck;

/** A monotonic clock with timers: the system's, or the simulator's virtual time. */
public interface Scheduler {
  /** Runs each task on a virtual thread of its own, so a task may block. */
  Scheduler SYSTEM =
      new Scheduler() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void after(long nanos, Runnable task) {
          Executor threads = Thread::startVirtualThread;
          if (nanos > 0) {
            threads = CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, threads);
          }
          threads.execute(task);
        }

        @Override
        public void whileTrue(long nanos, BooleanSupplier look) {
          PeriodicCheck.whileTrue(Duration.ofNanos(nanos), look);
        }
      };

  long nanos();

  /** Runs a task once after a delay, and never on the caller's stack. */
  void after(long nanos, Runnable task);

  /** Repeats a look that never blocks, for as long as it returns true. */
  default void whileTrue(long nanos, BooleanSupplier look) {
    after(
        nanos,
        () -> {
          if (look.getAsBoolean()) {
            whileTrue(nanos, look);
          }
        });
  }
}
