package sys.storage.raft.node.member;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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
          CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Thread::startVirtualThread)
              .execute(task);
        }
      };

  long nanos();

  /** Runs a task once after a delay, and never on the caller's stack. */
  void after(long nanos, Runnable task);
}
