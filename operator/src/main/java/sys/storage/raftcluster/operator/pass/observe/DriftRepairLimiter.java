package sys.storage.raftcluster.operator.pass.observe;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the recent repairs of each object. Repairs pause for a while if another writer keeps
 * reverting the object, or if the API server keeps refusing them. The operator's other work
 * continues meanwhile.
 */
public final class DriftRepairLimiter {

  private static final int AT_ONCE = 3;

  /** The time between two attempts once repairs of an object are paused. */
  private static final Duration WINDOW = Duration.ofMinutes(1);

  private static final Duration FORGOTTEN = WINDOW.multipliedBy(2);

  private final Map<Key, Tries> tries = new ConcurrentHashMap<>();

  /**
   * Identifies one object of one cluster.
   *
   * @param piece which object of the cluster
   */
  private record Key(String cluster, Enum<?> piece) {}

  /**
   * The recent repair attempts for one object.
   *
   * @param generation the RaftCluster's generation; the count starts again when the spec changes,
   *     because the object may then have to be written anyway
   * @param times the times of the latest attempts, oldest first
   * @param last the result of the last attempt
   */
  private record Tries(long generation, Deque<Instant> times, RepairPause last) {}

  /** Returns why repairs of an object are paused; empty when the object may be repaired. */
  public Optional<RepairPause> givenUp(
      String cluster, long generation, Enum<?> piece, Instant now) {
    Tries known = tries.get(new Key(cluster, piece));
    return Optional.ofNullable(known)
        .filter(it -> it.generation == generation && it.times.size() >= AT_ONCE)
        .filter(it -> it.times.getLast().plus(WINDOW).isAfter(now))
        .map(Tries::last);
  }

  /**
   * Records a repair attempt.
   *
   * @param result what to report if the repair has to be repeated too often
   */
  public void tried(
      String cluster, long generation, Enum<?> piece, RepairPause result, Instant now) {
    tries.compute(
        new Key(cluster, piece),
        (_, before) -> {
          Deque<Instant> times = new ArrayDeque<>();
          if (before != null
              && before.generation == generation
              && before.times.getLast().plus(FORGOTTEN).isAfter(now)) {
            times.addAll(before.times);
          }
          times.add(now);
          while (times.size() > AT_ONCE) {
            times.removeFirst();
          }
          return new Tries(generation, times, result);
        });
  }

  /** Forgets a cluster that is gone. */
  void forget(String cluster) {
    tries.keySet().removeIf(key -> key.cluster.equals(cluster));
  }
}
