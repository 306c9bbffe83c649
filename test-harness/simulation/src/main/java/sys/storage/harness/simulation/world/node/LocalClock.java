package sys.storage.harness.simulation.world.node;

import java.util.OptionalLong;
import sys.storage.harness.simulation.world.timeline.Timeline;

/**
 * A machine's two clocks, which may run faster or slower than true time. The monotonic clock has an
 * arbitrary origin. The wall clock keeps running while the machine is suspended, and may be
 * adjusted.
 */
public final class LocalClock {

  /** The size of a wall clock jump, small enough to be mistaken for a pause of the process. */
  private static final long STEP_NANOS = 100_000_000;

  private static final long STEP_INTERVAL_NANOS = 150_000_000;
  private static final long STEPS = 60;

  private final Timeline timeline;
  private final double rate;
  private long offsetNanos;
  private long suspendedNanos;
  private boolean wallIsSet;

  /** The reading of the unadjusted wall clock when the current suspension began. */
  private OptionalLong suspendedSince = OptionalLong.empty();

  /**
   * @param rate the clock's speed relative to true time; 1 for an accurate clock
   */
  LocalClock(Timeline timeline, long offsetNanos, double rate) {
    this.timeline = timeline;
    this.offsetNanos = offsetNanos;
    this.rate = rate;
  }

  /** The reading of the monotonic clock. */
  public long nanos() {
    return suspendedSince.orElseGet(this::runningNanos) - suspendedNanos;
  }

  public long wallNanos() {
    long running = runningNanos();
    return wallIsSet ? running + running / STEP_INTERVAL_NANOS % STEPS * STEP_NANOS : running;
  }

  private long runningNanos() {
    return offsetNanos + (long) (timeline.nowNanos() * rate);
  }

  /** From now on the wall clock jumps: ahead in small steps, and back in a large one. */
  void setWall() {
    wallIsSet = true;
  }

  /** The monotonic clock stands still until {@link #wake}. */
  void suspend() {
    if (suspendedSince.isEmpty()) {
      suspendedSince = OptionalLong.of(runningNanos());
    }
  }

  void wake() {
    suspendedNanos += runningNanos() - suspendedSince.orElseGet(this::runningNanos);
    suspendedSince = OptionalLong.empty();
  }

  /** Both clocks leap forward. */
  void leap(long nanos) {
    offsetNanos += nanos;
  }
}
