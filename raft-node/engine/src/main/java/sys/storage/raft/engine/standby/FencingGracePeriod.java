package sys.storage.raft.engine.standby;

import java.util.concurrent.TimeUnit;

/**
 * Tracks the short period after an outage in which a primary delays writes. A standby may have been
 * promoted during the outage, and needs a moment to {@linkplain Fencing fence} this cluster.
 * Thread-safe.
 */
final class FencingGracePeriod {

  /**
   * A longer time without a leader counts as an outage. This is longer than an ordinary election,
   * and shorter than {@link PromotionAttempt#PATIENCE_NANOS}, after which a standby may take over.
   */
  private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The length of the grace period. A promoted standby tries to fence this cluster once a second,
   * but the Kubernetes Service needs longer to route calls to the pods again.
   */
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
   * @return whether the grace period is running, that is, whether this member has only just become
   *     the first leader after an outage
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
