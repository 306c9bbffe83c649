package sys.storage.harness.simulation.world.node;

import sys.storage.raft.engine.member.Scheduler;

/** A process's monotonic clock and timers. The timers wait while the process is paused. */
record SimulatedScheduler(Life life, LocalClock clock) implements Scheduler {

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public void after(long nanos, Runnable task) {
    life.after(Math.max(0, nanos), task);
  }
}
