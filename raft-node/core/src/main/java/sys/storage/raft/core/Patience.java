package sys.storage.raft.core;

/**
 * How long a member waits for a silent leader, and a leader for a silent quorum. Busy members look
 * like dead ones, and each election makes them busier. So the wait grows, up to four election
 * timeouts, on two signs of a busy machine:
 *
 * <ul>
 *   <li>Leaders were replaced soon after their election.
 *   <li>Messages or turns of this member were late a short time ago.
 * </ul>
 *
 * <p>A longer wait is always safe: leases rely only on its lower bound.
 */
final class Patience {

  private static final int MOST = 4;

  /** A leader that was replaced within this many timeouts was probably slow rather than dead. */
  private static final int SHORT_TIMEOUTS = 10;

  private static final int CALM_TIMEOUTS = 100;

  /**
   * Short delays predict long ones. A full garbage collection takes about eight times as long as
   * the young collections before it, and a busy machine stretches both by the same factor.
   */
  private static final int MARGIN_PER_DELAY = 8;

  /** The margin shrinks by one millisecond per this many elapsed milliseconds. */
  private static final int MARGIN_DECAY = 32;

  private final long timeoutNanos;

  private long marginNanos;
  private long marginSinceNanos;

  /**
   * Short-lived leaders since the last stable one. The first may just have transferred leadership.
   */
  private int shortLived;

  private long ledTerm;
  private long ledSinceNanos;
  private long standsBackUntilNanos;

  Patience(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
  }

  /** Records the leader's term. A repeated call for the same term has no effect. */
  void leaderKnown(long term, long nowNanos) {
    if (term == ledTerm) {
      return;
    }
    if (ledTerm > 0 && nowNanos - ledSinceNanos < SHORT_TIMEOUTS * timeoutNanos) {
      shortLived++;
    } else if (isCalm(nowNanos)) {
      shortLived = 0;
    }
    ledTerm = term;
    ledSinceNanos = nowNanos;
  }

  private boolean isCalm(long nowNanos) {
    return nowNanos - ledSinceNanos >= CALM_TIMEOUTS * timeoutNanos;
  }

  /** Notes that a heartbeat, a quorum's answer or a turn came this much too late. */
  void delayed(long delayNanos, long nowNanos) {
    // No margin covers a delay beyond the longest wait: that was an outage, not a busy machine.
    if (delayNanos <= 0 || delayNanos >= MOST * timeoutNanos) {
      return;
    }
    long wanted = Math.min(MARGIN_PER_DELAY * delayNanos, (MOST - 1) * timeoutNanos);
    if (wanted > marginNanos(nowNanos)) {
      marginNanos = wanted;
      marginSinceNanos = nowNanos;
    }
  }

  /** What recent delays add to {@link #nanos}. The sum is at most four election timeouts. */
  long marginNanos(long nowNanos) {
    long left = marginNanos - (nowNanos - marginSinceNanos) / MARGIN_DECAY;
    return Math.clamp(left, 0, MOST * timeoutNanos - nanos(nowNanos));
  }

  /** Lets the other members campaign first for a while, because this one was too slow to lead. */
  void standBack(long nowNanos) {
    standsBackUntilNanos = nowNanos + CALM_TIMEOUTS * timeoutNanos;
  }

  /** A delay rather than a ban, because this member may have the only log that can win. */
  long standBackNanos(long nowNanos) {
    return nowNanos < standsBackUntilNanos ? 2 * nanos(nowNanos) : 0;
  }

  long nanos(long nowNanos) {
    boolean usual = shortLived < 2 || isCalm(nowNanos);
    return usual ? timeoutNanos : Math.min(shortLived, MOST) * timeoutNanos;
  }
}
