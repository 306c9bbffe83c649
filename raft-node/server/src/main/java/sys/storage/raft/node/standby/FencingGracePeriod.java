package sys.storage.raft.node.standby;

import java.util.concurrent.TimeUnit;

/**
 * Tells when a primary has just returned from an outage. A standby may have been promoted
 * meanwhile, and needs a moment to fence this cluster. Thread-safe.
 */
final class FencingGracePeriod {

  /** Shorter than {@link PromotionAttempt#PATIENCE_NANOS}, and longer than an ordinary election. */
  private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A promoted standby calls once a second, but the Service needs time to route to the pods. */
  private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(10);

  private long leaderNanos;
  private long untilNanos;

  /** The start of the process counts as the end of an outage. */
  FencingGracePeriod(long nowNanos) {
    this.leaderNanos = nowNanos - 2 * OUTAGE_NANOS;
    this.untilNanos = nowNanos;
  }

  /**
   * Notes that the cluster has a leader. Call this at least once a second while it has one.
   *
   * @param leads whether this member is that leader
   * @return whether this member has become the first leader after an outage only moments ago
   */
  synchronized boolean sawLeader(boolean leads, long nowNanos) {
    if (!leads) {
      untilNanos = nowNanos;
    } else if (nowNanos - leaderNanos > OUTAGE_NANOS) {
      untilNanos = nowNanos + HOLD_NANOS;
    }
    leaderNanos = nowNanos;
    return nowNanos - untilNanos < 0;
  }
}
