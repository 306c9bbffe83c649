package sys.storage.raft.engine.store;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import sys.storage.raft.engine.member.Scheduler;

/** A scheduler with a virtual clock that the test advances. */
final class ManualScheduler implements Scheduler {
  private record Timer(long dueNanos, Runnable task) {}

  private final Queue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::dueNanos));
  private long now;

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public void after(long nanos, Runnable task) {
    timers.add(new Timer(now + nanos, task));
  }

  void pass(Duration time) {
    long end = now + time.toNanos();
    while (!timers.isEmpty() && timers.element().dueNanos() <= end) {
      Timer next = timers.remove();
      now = Math.max(now, next.dueNanos());
      next.task().run();
    }
    now = end;
  }

  /** Moves the clock without running the timers, as in a process that is paused. */
  void pause(Duration time) {
    now += time.toNanos();
  }

  boolean isIdle() {
    return timers.isEmpty();
  }
}
