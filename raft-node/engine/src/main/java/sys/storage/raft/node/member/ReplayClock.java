package sys.storage.raft.node.member;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Estimates how long a replay of the executed entries would take. One thread at a time measures,
 * and any thread may read.
 */
final class ReplayClock {
  /**
   * The time of each batch that does not count. A lightly loaded member executes each entry with
   * cold processor caches, whereas a replay does not.
   */
  private static final long WARM_UP_NANOS = 200_000;

  private final LongSupplier clock;
  private final AtomicLong nanos = new AtomicLong();
  private long begunNanos;

  ReplayClock(LongSupplier clock) {
    this.clock = clock;
  }

  void beginBatch() {
    begunNanos = clock.getAsLong();
  }

  void endBatch() {
    nanos.addAndGet(Math.max(0, clock.getAsLong() - begunNanos - WARM_UP_NANOS));
  }

  /** The total since the member started. */
  long nanos() {
    return nanos.get();
  }
}
