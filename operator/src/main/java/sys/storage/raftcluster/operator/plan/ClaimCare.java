package sys.storage.raftcluster.operator.plan;

import java.util.Comparator;
import java.util.Optional;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedClaim;

/**
 * What is put right about claims in any state of the cluster, with or without a leader: whom they
 * belong to, their storage class as long as they have no volume, and their size. A full volume may
 * be what keeps a leader away.
 *
 * <p>Claims of ordinals that no member has or gets are left as they are: when others scale the
 * StatefulSet to thirty pods, 27 disks must not grow, and what is deleted next needs no owner.
 */
final class ClaimCare {

  private ClaimCare() {}

  /**
   * Once the API server has refused to let a claim grow, that is tried again when nothing else is
   * to be done.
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

  /** Former releases gave claims an owner, with which the garbage collector takes them. */
  static Optional<Action> free(Observation seen) {
    return seen.claims().values().stream()
        .filter(claim -> claim.collected() && !claim.terminating() && !claim.inherited())
        .findFirst()
        .map(claim -> new Action.OwnClaim(claim.name(), claim.version()));
  }

  /** The pod goes as well where it holds the claim. */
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

  /** The first ordinal without a member; above all claims while no node knows the members. */
  private static int used(Desired desired, Observation seen) {
    return seen.leaderOrLatest()
        .map(status -> Pods.inUse(desired, status.configuration().configuration()))
        .map(inUse -> Math.max(inUse, desired.replicas()))
        .orElse(Integer.MAX_VALUE);
  }

  /** A claim that a former RaftCluster left becomes this one's when its node says so. */
  private static boolean isOfThisCluster(Observation seen, ObservedClaim claim) {
    return seen.node(claim.ordinal())
        .filter(node -> node.clusterId().isPresent())
        .filter(node -> node.clusterId().equals(seen.recorded().clusterId()))
        .isPresent();
  }
}
