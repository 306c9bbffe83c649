package sys.storage.raft.engine.resources.fallback;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts work on a platform thread or, if the system refuses one, on a virtual thread. A member
 * cannot plan for every limit: a container does not see that of its pod, and other processes count
 * too. Thread-safe.
 *
 * <p>The threads that the JDK starts itself have no substitute. While no task is free, the JVM
 * drops SIGTERM, and the member ends if the first thread to be refused is a carrier.
 */
public final class ThreadFallback {

  public static final ThreadFallback PROCESS = new ThreadFallback(Runnable::run, System::nanoTime);

  /** After a refusal, threads that end leave room for those that have no substitute. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private static final Logger log = LoggerFactory.getLogger(ThreadFallback.class);

  private final Consumer<Runnable> system;
  private final LongSupplier nanoTime;
  private long pauseEnd;

  /** The number of carriers before the refusal; 0 while the system grants threads. */
  private int usualCarriers;

  /**
   * @param system runs the start of a platform thread, or throws {@link OutOfMemoryError}
   */
  public ThreadFallback(Consumer<Runnable> system, LongSupplier nanoTime) {
    this.system = system;
    this.nanoTime = nanoTime;
    this.pauseEnd = nanoTime.getAsLong();
  }

  /** Returns the daemon thread that runs the work. */
  public Thread start(String name, Runnable work) {
    Thread platform = Thread.ofPlatform().daemon().name(name).unstarted(work);
    return tryStart(name, platform::start) ? platform : Thread.ofVirtual().name(name).start(work);
  }

  /** Runs the start of a platform thread. Returns false if the caller must do without it. */
  public synchronized boolean tryStart(String name, Runnable start) {
    if (nanoTime.getAsLong() - pauseEnd < 0) {
      return false;
    }
    try {
      system.accept(start);
    } catch (OutOfMemoryError _) {
      pauseEnd = nanoTime.getAsLong() + PAUSE.toNanos();
      stopAddingCarriers();
      log.warn(
          "the system refuses the thread {}, so the member continues with fewer threads: raise"
              + " the limit on tasks (pids.max, TasksMax, podPidsLimit or ulimit -u)",
          name);
      return false;
    }
    if (usualCarriers > 0) {
      scheduler().setParallelism(usualCarriers);
      usualCarriers = 0;
    }
    return true;
  }

  /** The start of a virtual thread fails if the scheduler wants a further carrier and gets none. */
  private void stopAddingCarriers() {
    VirtualThreadSchedulerMXBean scheduler = scheduler();
    usualCarriers = Math.max(usualCarriers, scheduler.getParallelism());
    scheduler.setParallelism(Math.clamp(scheduler.getPoolSize(), 1, usualCarriers));
  }

  private static VirtualThreadSchedulerMXBean scheduler() {
    return ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
  }
}
