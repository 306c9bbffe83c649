package sys.storage.harness.lab.members.overload;

import java.time.Duration;

/** How fast a client reads. The pauses are the injected fault. */
@FunctionalInterface
interface Pace {

  /** What a client reads between two pauses, at most. */
  int PART_BYTES = 16 << 10;

  /**
   * Blocks until the client wants the next part.
   *
   * @param bytes how much of the response it has read
   */
  void afterReading(long bytes) throws InterruptedException;

  /** Small responses are read at once, so that every reader gets on to a large one. */
  enum Reader implements Pace {
    FAST(Duration.ZERO),
    /** About 300 kB/s, far above the speed at which a member cuts a client off. */
    SLOW(Duration.ofMillis(50)),
    /** Reads no more until it is interrupted. */
    STALLED(Duration.ofDays(1));

    private final Duration pause;

    Reader(Duration pause) {
      this.pause = pause;
    }

    @Override
    @SuppressWarnings("ThreadPriorityCheck")
    public void afterReading(long bytes) throws InterruptedException {
      if (bytes > PART_BYTES && pause.isPositive()) {
        Thread.sleep(pause);
      } else {
        // Virtual threads are not preempted. A fast reader would starve the other clients, which
        // may
        // hold a lock of the HTTP client that the small puts need.
        Thread.yield();
      }
    }
  }
}
