package sys.storage.raft.engine.member;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Executor;
import sys.storage.raft.engine.resources.fallback.ThreadFallback;

/**
 * Gives each lane its own thread. The node ends if any of these threads dies. Turns of the core and
 * the execution of a batch are short enough to run on a {@linkplain ThreadLane helping thread}.
 */
public final class ThreadLanes implements Lanes {

  private final FatalErrorHandler fatal;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  public ThreadLanes(FatalErrorHandler fatal) {
    this.fatal = fatal;
  }

  /**
   * Runs code that submits work to lanes. The calling thread {@linkplain Lane#help runs that work}
   * only after the code has returned, so that the work of many messages is done in one batch.
   */
  public static void helpAfter(Runnable bringer) {
    ThreadLane.helpAfter(bringer);
  }

  @Override
  public Lane loop() {
    return new ThreadLane("core-loop", fatal, true);
  }

  @Override
  public Lane disk() {
    return new ThreadLane("log-writer", fatal, false);
  }

  @Override
  public Lane execution() {
    return new ThreadLane("applier", fatal, true);
  }

  @Override
  public Lane snapshots() {
    return new ThreadLane("snapshots", fatal, false);
  }

  @Override
  public Executor background() {
    return work -> ThreadFallback.PROCESS.start("log-segments", work);
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long threadCpuNanos() {
    return threads.getCurrentThreadCpuTime();
  }

  @Override
  public long wallNanos() {
    return System.currentTimeMillis() * 1_000_000;
  }
}
