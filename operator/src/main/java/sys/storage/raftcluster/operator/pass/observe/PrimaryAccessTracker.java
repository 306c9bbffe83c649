package sys.storage.raftcluster.operator.pass.observe;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raft.client.admin.PrimaryAccess;

/**
 * Remembers the endpoints and credentials of each cluster's primary as last read, and the
 * standby-related admin calls that have failed since they last changed. A call that keeps failing
 * is postponed, so that it cannot block the operator's other work.
 */
public final class PrimaryAccessTracker {

  /** This many temporary failures in a row count as a permanent failure. */
  private static final int AT_ONCE = 3;

  /**
   * The pause before a failing call to store or delete a member's access is retried. It is longer
   * than calls to nine members take to time out, so that time remains for other work.
   */
  private static final Duration ACCESS_PAUSE = Duration.ofSeconds(30);

  /**
   * The pause before a failing role change is retried. It is short, because clients may be waiting
   * for a promotion.
   */
  private static final Duration ROLE_PAUSE = Duration.ofSeconds(5);

  private static final Duration FORGOTTEN = Duration.ofMinutes(2);

  private final Map<String, Known> known = new ConcurrentHashMap<>();

  private record Known(
      long generation, LookupResult<PrimaryAccess> access, Map<String, Tries> failed) {}

  private record Tries(int count, Instant last, String why) {

    boolean isRecent(Instant now) {
      return last.plus(FORGOTTEN).isAfter(now);
    }
  }

  /**
   * Records a fresh read. If the spec or the Secret has changed, earlier failures are forgotten, so
   * that postponed calls are retried at once.
   */
  public void saw(String cluster, long generation, LookupResult<PrimaryAccess> access) {
    known.compute(
        cluster,
        (_, before) ->
            before != null && before.generation == generation && before.access.equals(access)
                ? before
                : new Known(generation, access, new ConcurrentHashMap<>()));
  }

  /**
   * Records a failed call.
   *
   * @param call see {@link ObservedPrimary#failing}
   * @param permanent whether an immediate retry is pointless
   */
  public void failed(String cluster, String call, String why, boolean permanent, Instant now) {
    failures(cluster)
        .compute(
            call,
            (_, before) -> {
              int earlier = before != null && before.isRecent(now) ? before.count : 0;
              return new Tries(permanent ? AT_ONCE : earlier + 1, now, why);
            });
  }

  /** Forgets the failures of a call. */
  public void succeeded(String cluster, String call) {
    failures(cluster).remove(call);
  }

  ObservedPrimary last(String cluster, Instant now) {
    Known found = known.get(cluster);
    if (found == null) {
      return ObservedPrimary.NONE;
    }
    var failing = new HashMap<String, ObservedPrimary.Failure>();
    found.failed.forEach((call, tries) -> {
      if (tries.count >= AT_ONCE && tries.isRecent(now)) {
        Duration pause = call.equals(ObservedPrimary.ROLE) ? ROLE_PAUSE : ACCESS_PAUSE;
        failing.put(
            call, new ObservedPrimary.Failure(tries.why, tries.last.plus(pause).isAfter(now)));
      }
    });
    return new ObservedPrimary(found.access, failing);
  }

  private Map<String, Tries> failures(String cluster) {
    return Optional.ofNullable(known.get(cluster)).map(Known::failed).orElseGet(HashMap::new);
  }

  /** Forgets a cluster that is gone. */
  void forget(String cluster) {
    known.remove(cluster);
  }
}
