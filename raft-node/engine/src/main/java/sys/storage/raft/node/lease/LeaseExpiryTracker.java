package sys.storage.raft.node.lease;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;

/**
 * The expiry times of leases, which the leader tracks on its own monotonic clock. Followers know
 * only that a lease was granted. A new leader therefore gives each lease its full TTL again, so
 * that no lease expires early. Thread-safe.
 */
final class LeaseExpiryTracker {

  private static final long SECOND = 1_000_000_000;

  private final Map<Long, Deadline> deadlines = new HashMap<>();

  /**
   * The lease ids for which a grant is in progress. A client may reuse the id of an older lease, so
   * until the grant completes, it is unknown whether the id refers to the older or the new lease.
   */
  private final Set<Long> uncertain = new HashSet<>();

  private final long intervalNanos;
  private long term = -1;
  private long lastLook;

  /**
   * The expiry time of one lease.
   *
   * @param seconds the granted TTL
   * @param over whether the lease has expired and is being revoked, so that it cannot be renewed
   */
  private record Deadline(long seconds, long nanos, boolean over) {

    static Deadline after(long seconds, long now) {
      return new Deadline(seconds, now + seconds * SECOND, false);
    }

    Deadline later(long nanosMore) {
      return new Deadline(seconds, nanos + nanosMore, over);
    }

    boolean isDue(long now) {
      return over || nanos - now <= 0;
    }
  }

  /**
   * Creates an empty set of deadlines.
   *
   * @param intervalNanos the longest time between two expiry checks, unless the process is paused
   */
  LeaseExpiryTracker(long intervalNanos) {
    this.intervalNanos = intervalNanos;
  }

  /**
   * Checks the granted leases for expiry.
   *
   * @param granted the TTL in seconds, by lease id
   * @param leading the term in which this member is the leader
   * @return the ids of the leases that are due. They can be renewed until {@link #expire} is called
   */
  synchronized List<Long> look(SortedMap<Long, Long> granted, long leading, long now) {
    enter(leading, now);
    long pause = now - lastLook;
    if (pause > 2 * intervalNanos) {
      // The process was paused. Extend all deadlines by the length of the pause, because renewals
      // may have arrived meanwhile and still be unread.
      deadlines.replaceAll((_, deadline) -> deadline.later(pause));
    }
    lastLook = now;
    deadlines.keySet().retainAll(granted.keySet());
    var due = new ArrayList<Long>();
    granted.forEach(
        (id, seconds) -> {
          if (!uncertain.contains(id) && look(id, seconds, now).isDue(now)) {
            due.add(id);
          }
        });
    return due;
  }

  private Deadline look(long id, long seconds, long now) {
    Deadline known = deadlines.get(id);
    // A different TTL means that a new lease has since been granted with the same id.
    Deadline present =
        known == null || known.seconds() != seconds ? Deadline.after(seconds, now) : known;
    deadlines.put(id, present);
    return present;
  }

  private void enter(long leading, long now) {
    if (leading > term) {
      term = leading;
      lastLook = now;
      deadlines.clear();
    }
  }

  /**
   * Resets a lease to its full TTL. The caller must first confirm that this member still leads.
   *
   * @return false if the lease has already expired
   */
  synchronized boolean renew(long id, long seconds, long leading, long now) {
    enter(leading, now);
    Deadline known = deadlines.get(id);
    if (known != null && known.over()) {
      return false;
    }
    deadlines.put(id, Deadline.after(seconds, now));
    return true;
  }

  /**
   * Expires a lease that a check has found due, unless the lease has been renewed or granted again
   * since.
   *
   * @param leading the term of that check
   * @param checkedNanos the time of that check
   * @return whether the lease must be revoked
   */
  synchronized boolean expire(long id, long leading, long checkedNanos) {
    Deadline known = deadlines.get(id);
    if (leading != term || known == null || !known.isDue(checkedNanos) || uncertain.contains(id)) {
      return false;
    }
    deadlines.put(id, new Deadline(known.seconds(), known.nanos(), true));
    return true;
  }

  /** Marks the start of a grant. No lease with this id expires until {@link #granted} is called. */
  synchronized void grants(long id) {
    uncertain.add(id);
  }

  /**
   * Marks the end of a grant, whether or not it succeeded.
   *
   * @param seconds the TTL of the new lease, whose deadline replaces that of any older lease with
   *     the same id; empty if no lease was granted
   */
  synchronized void granted(long id, OptionalLong seconds, long now) {
    uncertain.remove(id);
    seconds.ifPresent(whole -> deadlines.put(id, Deadline.after(whole, now)));
  }

  /** Sorts leases by expiry time. Leases that have no deadline on this member yet come last. */
  synchronized List<Long> sorted(Collection<Long> ids) {
    return ids.stream()
        .sorted(Comparator.comparingLong(this::fromLastLook).thenComparing(Long::compare))
        .toList();
  }

  private long fromLastLook(long id) {
    Deadline known = deadlines.get(id);
    return known == null ? Long.MAX_VALUE : known.nanos() - lastLook;
  }

  /** Returns a lease's remaining whole seconds, or empty if it has no deadline here yet. */
  synchronized OptionalLong secondsLeft(long id, long now) {
    Deadline known = deadlines.get(id);
    return known == null
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, known.nanos() - now) / SECOND);
  }
}
