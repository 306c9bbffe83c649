package sys.storage.raft.engine.store.lease;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * The expiry times of leases, which the leader tracks on its own monotonic clock. Followers know
 * only that a lease was granted. So that no lease expires early, a new leader gives each its full
 * TTL again, less the silence that the log proves. Thread-safe.
 */
final class LeaseExpiryTracker {

  private static final long SECOND = 1_000_000_000;

  private final LeaseQueue<Deadline> deadlines = new LeaseQueue<>(Deadline::compare);

  /**
   * The lease ids for which a grant is in progress. A client may reuse the id of an older lease, so
   * until the grant completes, it is unknown whether the id refers to the older or the new lease.
   */
  private final Set<Long> uncertain = new HashSet<>();

  private final long intervalNanos;
  private final LongFunction<OptionalLong> secondsOf;
  private long term = -1;
  private long lastLook;

  /** The total length of the pauses of this process. */
  private long pausedNanos;

  /**
   * The expiry time of one lease.
   *
   * @param seconds the granted TTL
   * @param nanos the expiry time, on the clock of {@link #withoutPauses}
   * @param over whether the lease has expired and is being revoked, so that it cannot be renewed
   * @param promised whether this leader has granted or renewed the lease
   */
  private record Deadline(long id, long seconds, long nanos, boolean over, boolean promised) {
    static Deadline after(long id, long seconds, long now, boolean promised) {
      return new Deadline(id, seconds, now + seconds * SECOND, false, promised);
    }

    /** Compares by the difference of the times, because the clock may overflow. */
    int compare(Deadline other) {
      return nanos == other.nanos ? Long.compare(id, other.id) : Long.signum(nanos - other.nanos);
    }

    Deadline expired() {
      return new Deadline(id, seconds, nanos, true, promised);
    }

    boolean isDue(long now) {
      return over || nanos - now <= 0;
    }
  }

  /**
   * Creates an empty set of deadlines.
   *
   * @param intervalNanos the longest time between two expiry checks, unless the process is paused
   * @param secondsOf gives the granted TTL of a lease that exists, and never blocks
   */
  LeaseExpiryTracker(long intervalNanos, LongFunction<OptionalLong> secondsOf) {
    this.intervalNanos = intervalNanos;
    this.secondsOf = secondsOf;
  }

  /**
   * Brings the deadlines up to date for an expiry check.
   *
   * @param changed the ids of the leases that were granted or revoked since the previous check; of
   *     all leases in the first check of a term
   * @param leading the term in which this member is the leader
   */
  void look(Collection<Long> changed, long leading, long now) {
    advance(leading, now);
    // The lock is taken for each lease, because Raft's event loop needs it to complete a renewal.
    changed.forEach(id -> update(id, leading, now));
  }

  private synchronized void advance(long leading, long now) {
    enter(leading, now);
    long pause = now - lastLook;
    if (pause > 2 * intervalNanos) {
      // The process was paused. Extend all deadlines by the length of the pause, because renewals
      // may have arrived meanwhile and still be unread.
      pausedNanos += pause;
    }
    lastLook = now;
  }

  private long withoutPauses(long nanos) {
    return nanos - pausedNanos;
  }

  private synchronized void update(long id, long leading, long now) {
    if (leading != term) {
      return;
    }
    OptionalLong seconds = secondsOf.apply(id);
    if (seconds.isEmpty()) {
      deadlines.remove(id);
    } else if (deadlines.get(id).filter(it -> it.seconds() == seconds.getAsLong()).isEmpty()) {
      // A different TTL means that a new lease has since been granted with the same id.
      deadlines.put(id, Deadline.after(id, seconds.getAsLong(), withoutPauses(now), false));
    }
  }

  /**
   * Counts the TTL of a lease from the start of its silence, unless this leader has heard of it.
   */
  synchronized void shorten(long id, long silentNanos, long leading, long now) {
    enter(leading, now);
    OptionalLong seconds = secondsOf.apply(id);
    if (leading == term && seconds.isPresent()) {
      var earlier =
          Deadline.after(id, seconds.getAsLong(), withoutPauses(now) - silentNanos, false);
      if (deadlines
          .get(id)
          .filter(it -> it.promised() || it.over() || it.compare(earlier) < 0)
          .isEmpty()) {
        deadlines.put(id, earlier);
      }
    }
  }

  /** Drops all deadlines, in place of a check. The next {@link #look} needs all leases. */
  synchronized void suspend(long leading, long now) {
    advance(leading, now);
    deadlines.clear();
  }

  synchronized boolean isEmpty() {
    return deadlines.stream().findAny().isEmpty();
  }

  /** Returns the ids of all leases that have a deadline. */
  synchronized List<Long> ids() {
    return deadlines.stream().map(Deadline::id).toList();
  }

  /**
   * Returns the first leases that were due at the time of a check, the most overdue first. They can
   * be renewed until {@link #expire} is called.
   */
  synchronized List<Long> due(long checkedNanos, int limit) {
    return deadlines.stream()
        .takeWhile(it -> it.isDue(withoutPauses(checkedNanos)))
        .map(Deadline::id)
        .filter(id -> !uncertain.contains(id))
        .limit(limit)
        .toList();
  }

  /** Drops the deadline of a lease that does not exist. Returns whether the lease is gone. */
  synchronized boolean dropIfGone(long id) {
    boolean gone = secondsOf.apply(id).isEmpty();
    if (gone) {
      deadlines.remove(id);
    }
    return gone;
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
    Optional<Deadline> known = deadlines.get(id);
    if (known.isPresent() && known.get().over()) {
      return false;
    }
    deadlines.put(id, Deadline.after(id, seconds, withoutPauses(now), true));
    return true;
  }

  /**
   * Expires a lease that a check has found due, unless the lease has been renewed, revoked or
   * granted again since.
   *
   * @param leading the term of that check
   * @param checkedNanos the time of that check
   * @return whether the lease must be revoked
   */
  synchronized boolean expire(long id, long leading, long checkedNanos) {
    Optional<Deadline> due = deadlines.get(id).filter(it -> it.isDue(withoutPauses(checkedNanos)));
    if (leading != term || due.isEmpty() || uncertain.contains(id) || dropIfGone(id)) {
      return false;
    }
    deadlines.put(id, due.get().expired());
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
    seconds.ifPresent(
        whole -> deadlines.put(id, Deadline.after(id, whole, withoutPauses(now), true)));
  }

  /** Sorts leases by expiry time. Leases that have no deadline on this member yet come last. */
  synchronized List<Long> sorted(Collection<Long> ids) {
    return ids.stream()
        .sorted(Comparator.comparingLong(this::fromLastLook).thenComparing(Long::compare))
        .toList();
  }

  private long fromLastLook(long id) {
    return deadlines.get(id).map(it -> it.nanos() - withoutPauses(lastLook)).orElse(Long.MAX_VALUE);
  }

  /** Returns a lease's remaining whole seconds, or empty if it has no deadline here yet. */
  synchronized OptionalLong secondsLeft(long id, long now) {
    Optional<Deadline> known = deadlines.get(id);
    return known.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, known.get().nanos() - withoutPauses(now)) / SECOND);
  }
}
