package sys.storage.raftcluster.operator.pass.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raftcluster.api.HealingSpec;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.observe.StatusReader;
import sys.storage.raftcluster.operator.process.turns.Intervals;
import sys.storage.raftcluster.operator.process.turns.Lane;

/**
 * Decides how urgent each cluster's next pass is, and how much it must read. Losing this memory
 * only causes extra work. Thread-safe, as long as the passes of one cluster run one at a time.
 */
final class Pace {

  /** How much a pass reads before it may conclude that there is nothing to do. */
  enum Depth {
    /** One call to the leader. */
    LEADER,
    /** All members, and the cached objects. */
    MEMBERS,
    /** The Secrets too, because they are not watched. */
    SECRETS,
    /** Everything from the API server, because a watch may have died unnoticed. */
    EVERYTHING
  }

  private static final Duration MINUTE = Duration.ofMinutes(1);

  /** By then, an outage has made the cluster {@code Stalled}. */
  private static final Duration STUCK_AFTER = Duration.ofSeconds(30);

  private static final Duration LONGEST_DELAY = Duration.ofSeconds(10);
  private static final int STUCK_PART = 4;
  private static final int HEALING_PART = 60;
  private static final Duration NODES_PATIENCE_PER_CLUSTER = Duration.ofMillis(200);

  private final Map<String, Known> known = new ConcurrentHashMap<>();

  private static final class Known {
    Instant everythingAt = Instant.EPOCH;
    Instant secretsAt = Instant.EPOCH;

    /** The version of the cached RaftCluster, if the API server was seen to have another. */
    Optional<String> outdated = Optional.empty();

    /** The versions of the objects for which the leader alone can vouch. */
    Optional<List<String>> vouchedFor = Optional.empty();

    /** The versions of the objects with which the cluster has been stuck, and since when. */
    List<String> stuckWith = List.of();

    Optional<Instant> stuckSince = Optional.empty();
  }

  Lane lane(RaftCluster cluster, Instant now) {
    RaftClusterStatus status = Reconciliation.statusOf(cluster);
    Known it = known.get(cluster.getMetadata().getUid());
    if (status.configurationIndex() == 0 || status.phase() == Phase.PENDING) {
      return Lane.LIFECYCLE;
    }
    if (status.observedGeneration() != cluster.getMetadata().getGeneration()) {
      return Lane.URGENT;
    }
    if (isCalm(status)) {
      return it == null ? Lane.LIFECYCLE : Lane.CHECKS;
    }
    return it != null && stuckFor(it, now).compareTo(STUCK_AFTER) > 0 ? Lane.CHECKS : Lane.URGENT;
  }

  private static boolean isCalm(RaftClusterStatus status) {
    return (status.phase() == Phase.READY || status.phase() == Phase.HIBERNATED)
        && !StatusReader.holds(status, "Reconciling");
  }

  /** Only a cluster in trouble needs the Nodes within seconds. */
  Duration patienceWithNodes(RaftCluster cluster) {
    return isCalm(Reconciliation.statusOf(cluster))
        ? NODES_PATIENCE_PER_CLUSTER.multipliedBy(Math.min(known.size(), 300))
        : Duration.ZERO;
  }

  /**
   * Returns how much this pass must read.
   *
   * @param versions the versions of the cluster's cached objects
   */
  Depth depth(RaftCluster cluster, List<String> versions, Instant now) {
    Known it = of(cluster);
    if (it.outdated.equals(Optional.of(cluster.getMetadata().getResourceVersion()))
        || isDue(cluster, it.everythingAt, Intervals.stretched(MINUTE, known.size()), now)) {
      return Depth.EVERYTHING;
    }
    if (isDue(cluster, it.secretsAt, MINUTE, now)) {
      return Depth.SECRETS;
    }
    return it.vouchedFor.equals(Optional.of(versions)) ? Depth.LEADER : Depth.MEMBERS;
  }

  /**
   * Periods begin at a time that depends on the UID, so that the clusters do not all read at once.
   */
  private static boolean isDue(RaftCluster cluster, Instant last, Duration period, Instant now) {
    long offset = cluster.getMetadata().getUid().hashCode();
    return Math.floorDiv(last.getEpochSecond() + offset, period.toSeconds())
        != Math.floorDiv(now.getEpochSecond() + offset, period.toSeconds());
  }

  /** Records that a pass reads so much. */
  void reads(RaftCluster cluster, Depth depth, Instant now) {
    Known it = of(cluster);
    it.vouchedFor = Optional.empty();
    if (depth == Depth.EVERYTHING) {
      it.everythingAt = now;
    }
    if (depth == Depth.EVERYTHING || depth == Depth.SECRETS) {
      it.secretsAt = now;
    }
  }

  /**
   * Records whether the cache is behind the API server. If its watch has died, the cache shows a
   * cluster at rest throughout a change, which would then advance by one step a minute.
   */
  void compare(RaftCluster cached, RaftCluster fresh) {
    of(cached).outdated =
        Optional.of(cached.getMetadata().getResourceVersion())
            .filter(version -> !version.equals(fresh.getMetadata().getResourceVersion()));
  }

  /** Records that the leader alone is to be asked while the objects keep these versions. */
  void rests(RaftCluster cluster, List<String> versions) {
    of(cluster).vouchedFor = Optional.of(versions);
  }

  /**
   * Returns the delay after a pass. It grows while nothing changes in a cluster that is stuck.
   *
   * @param stuck whether the pass could do nothing, and waits for a silent member or for a person
   */
  Duration delay(
      RaftCluster cluster, List<String> versions, boolean stuck, Duration usual, Instant now) {
    Known it = of(cluster);
    if (!stuck || it.stuckSince.isEmpty() || !it.stuckWith.equals(versions)) {
      it.stuckWith = versions;
      it.stuckSince = Optional.of(now).filter(_ -> stuck);
    }
    Duration stuckFor = stuckFor(it, now);
    if (stuckFor.compareTo(STUCK_AFTER) <= 0) {
      return usual;
    }
    HealingSpec healing = cluster.getSpec().healing();
    Duration longest =
        healing.asked()
            ? min(Duration.ofSeconds(healing.afterSeconds()).dividedBy(HEALING_PART), LONGEST_DELAY)
            : LONGEST_DELAY;
    return Collections.max(List.of(usual, min(stuckFor.dividedBy(STUCK_PART), longest)));
  }

  private static Duration min(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }

  private static Duration stuckFor(Known it, Instant now) {
    return Duration.between(it.stuckSince.orElse(now), now);
  }

  private Known of(RaftCluster cluster) {
    return known.computeIfAbsent(cluster.getMetadata().getUid(), _ -> new Known());
  }

  void forget(String cluster) {
    known.remove(cluster);
  }
}
