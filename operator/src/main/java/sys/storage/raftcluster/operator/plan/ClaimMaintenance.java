package sys.storage.raftcluster.operator.plan;

import java.util.Comparator;
import java.util.Optional;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedClaim;

/**
 * Corrects claims in any state of the cluster: their ownership, their size, and their storage class
 * while they have no volume. No leader is required, because a full volume may be the reason that
 * there is none.
 *
 * <p>Claims at ordinals that no current or future member uses are left alone. If a user scales the
 * StatefulSet of three members to thirty pods, the 27 surplus disks must not grow. A claim that is
 * about to be deleted needs no owner either.
 */
final class ClaimMaintenance {

  private ClaimMaintenance() {}

  /**
   * The next correction. If the API server has refused to expand a claim, {@link Housekeeping}
   * retries that when there is nothing else to do.
   */
  static Optional<Action> next(Desired desired, Observation seen) {
    return own(desired, seen)
        .or(() -> makeAnew(seen))
        .or(() -> seen.recorded().growthRefused() ? Optional.empty() : grow(desired, seen));
  }

  static Optional<Action> grow(Desired desired, Observation seen) {
    return seen.claims().headMap(used(desired, seen)).values().stream()
        .filter(claim -> claim.bound() && !claim.terminating())
        .filter(claim -> claim.bytes() < desired.storageBytes())
        .min(Comparator.comparingInt(ObservedClaim::ordinal))
        .map(claim -> new Action.GrowClaim(claim.name(), claim.version(), desired.storageBytes()));
  }

  /** Removes the owner that earlier releases gave to claims, so they are not garbage-collected. */
  static Optional<Action> free(Observation seen) {
    return seen.claims().values().stream()
        .filter(claim -> claim.collected() && !claim.terminating() && !claim.inherited())
        .findFirst()
        .map(claim -> new Action.OwnClaim(claim.name(), claim.version()));
  }

  /**
   * Recreates a claim that has the wrong storage class and no volume yet. Also deletes the pod if
   * it blocks the deletion of the claim.
   */
  private static Optional<Action> makeAnew(Observation seen) {
    return seen.claims().values().stream()
        .filter(claim -> claim.misplaced() && !claim.inherited())
        .flatMap(claim -> makeAnew(seen, claim).stream())
        .findFirst();
  }

  private static Optional<Action> makeAnew(Observation seen, ObservedClaim claim) {
    String why = "it has no volume yet, and the spec now requests a different storage class";
    return claim.terminating()
        ? Optional.ofNullable(seen.pods().get(claim.ordinal()))
            .filter(pod -> claim.held() && !pod.terminating())
            .map(pod -> Pods.giveUp(pod, "its claim is being recreated: " + why))
        : Optional.of(new Action.DeleteClaim(claim.name(), claim.uid(), why));
  }

  private static Optional<Action> own(Desired desired, Observation seen) {
    int cared = desired.retainStorage() ? Integer.MAX_VALUE : used(desired, seen);
    return seen.claims().headMap(cared).values().stream()
        .filter(claim -> !claim.asWanted() && !claim.terminating())
        .filter(claim -> !claim.inherited() || isOfThisCluster(seen, claim))
        .findFirst()
        .map(claim -> new Action.OwnClaim(claim.name(), claim.version()));
  }

  /**
   * The first ordinal above all current and desired members; unlimited if no node knows the
   * members.
   */
  private static int used(Desired desired, Observation seen) {
    return seen.leaderOrLatest()
        .map(status -> Pods.inUse(desired, status.configuration().configuration()))
        .map(inUse -> Math.max(inUse, desired.replicas()))
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * Whether a claim's node reports this cluster's id, so that an inherited claim may be adopted.
   */
  private static boolean isOfThisCluster(Observation seen, ObservedClaim claim) {
    return seen.node(claim.ordinal())
        .filter(node -> node.clusterId().isPresent())
        .filter(node -> node.clusterId().equals(seen.recorded().clusterId()))
        .isPresent();
  }
}
