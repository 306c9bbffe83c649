package sys.storage.raft.engine.member;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Estimates how long a replay of the executed entries would take. One thread at a time measures,
 * and any thread may read.
 */
final class ReplayClock {
  /**
   * The first part of each batch, which is divided by {@link #COLD_SLOWDOWN}. A lightly loaded
   * member executes each entry with cold processor caches, whereas a replay does not.
   */
  private static final long WARM_UP_NANOS = 200_000;

  private static final int COLD_SLOWDOWN = 5;

  private final LongSupplier clock;
  private final AtomicLong nanos = new AtomicLong();
  private long begunNanos;

  /**
   * @param clock the CPU time of the calling thread, because a replay waits for no reader
   */
  ReplayClock(LongSupplier clock) {
    this.clock = clock;
  }

  void beginBatch() {
    begunNanos = clock.getAsLong();
  }

  void endBatch() {
    long taken = clock.getAsLong() - begunNanos;
    long cold = Math.min(taken, WARM_UP_NANOS);
    nanos.addAndGet(cold / COLD_SLOWDOWN + taken - cold);
  }

  /** The total since the member started. */
  long nanos() {
    return nanos.get();
  }
}
