package sys.storage.raftcluster.operator.backup;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.process.watch.Cached;

/**
 * Spreads the scheduled backups that are due together. The first starts at once, and each of the
 * others a little after the one before. Thread-safe.
 */
final class StartTimes {

  private static final Duration LONGEST_GAP = Duration.ofSeconds(10);

  /** Half of the time after which a backup counts as overdue. */
  private static final Duration LONGEST_DELAY = Duration.ofMinutes(30);

  private final Cached<RaftCluster> clusters;
  private final Map<String, Instant> reserved = new HashMap<>();
  private Instant nextFree = Instant.EPOCH;

  StartTimes(Cached<RaftCluster> clusters) {
    this.clusters = clusters;
  }

  /**
   * Returns when the cluster's backup may start. The answer stays until {@link #release}.
   *
   * @param period the time between two backups of its schedule
   */
  synchronized Instant reserve(RaftCluster cluster, Duration period, Instant now) {
    // A time that is further away was reserved while the clock was ahead.
    reserved.values().removeIf(it -> Duration.between(it, now).abs().compareTo(LONGEST_DELAY) > 0);
    return reserved.computeIfAbsent(cluster.getMetadata().getUid(), _ -> next(period, now));
  }

  private Instant next(Duration period, Instant now) {
    Duration window = Collections.min(List.of(LONGEST_DELAY, period.dividedBy(2)));
    long scheduled = Math.max(1, clusters.all().filter(StartTimes::hasSchedule).count());
    Instant start = nextFree.isAfter(now) ? nextFree : now;
    if (start.isAfter(now.plus(window))) {
      // A frequent schedule cannot wait behind the daily backups of a fleet.
      if (start.isAfter(now.plus(LONGEST_DELAY.multipliedBy(2)))) {
        nextFree = now;
      }
      return now.plusMillis(ThreadLocalRandom.current().nextLong(window.toMillis() + 1));
    }
    nextFree = start.plus(Collections.min(List.of(LONGEST_GAP, window.dividedBy(scheduled))));
    return start;
  }

  private static boolean hasSchedule(RaftCluster cluster) {
    return cluster.getSpec() != null && !cluster.getSpec().backup().schedule().isEmpty();
  }

  /** Returns the time that a cluster waits for. */
  synchronized Optional<Instant> of(RaftCluster cluster) {
    return Optional.ofNullable(reserved.get(cluster.getMetadata().getUid()));
  }

  synchronized void release(RaftCluster cluster) {
    reserved.remove(cluster.getMetadata().getUid());
  }
}
