package sys.storage.harness.patience;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * The part of a processor that a thread of this machine gets, measured by a little work: CPU time
 * against wall time. So it counts whatever takes processors away: other processes, the quota of a
 * container, other virtual machines. (The load average lags by a minute, and a container does not
 * see its own quota in it.)
 */
final class ProcessorShare {

  /** Longer than the time slices of schedulers: a thread that has just slept gets the first one. */
  private static final long WORK_NANOS = 5_000_000;

  /** Measured once a second by all who wait: that costs half a percent of a processor. */
  private static final long KEPT_NANOS = 1_000_000_000;

  /** A single measurement may meet a moment in which nothing runs at all. */
  private static final double LEAST = 0.05;

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private static double last = 1;
  private static long lastNanos = System.nanoTime() - KEPT_NANOS;

  private ProcessorShare() {}

  /** Between 0.05 and 1; 1 where the JVM cannot tell a thread's CPU time. Any thread may ask. */
  static synchronized double now() {
    // A virtual thread has no CPU time of its own, so it would measure forever.
    if (System.nanoTime() - lastNanos >= KEPT_NANOS && !Thread.currentThread().isVirtual()) {
      last = THREADS.isCurrentThreadCpuTimeSupported() ? measure() : 1;
      lastNanos = System.nanoTime();
    }
    return last;
  }

  private static double measure() {
    long begun = System.nanoTime();
    long begunCpu = THREADS.getCurrentThreadCpuTime();
    long worked = 0;
    while (worked < WORK_NANOS) {
      worked = THREADS.getCurrentThreadCpuTime() - begunCpu;
    }
    return Math.clamp((double) worked / (System.nanoTime() - begun), LEAST, 1);
  }
}
