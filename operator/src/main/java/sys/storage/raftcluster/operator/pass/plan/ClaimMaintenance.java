package sys.storage.raftcluster.operator.pass.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;

/**
 * Corrects the PersistentVolumeClaims in any state of the cluster: their ownership, their size and,
 * while they have no volume, their storage class. These corrections do not wait for a leader,
 * because a full volume may be the reason that the cluster has none.
 *
 * <p>Claims at ordinals that no current or future member uses are left alone. For example, if a
 * user scales the StatefulSet of three members to thirty pods, the 27 surplus disks must not grow.
 * Such a claim is marked as belonging to the RaftCluster only if {@code retainStorage} is set,
 * because it is otherwise about to be deleted.
 */
public final class ClaimMaintenance {

  private ClaimMaintenance() {}

  /**
   * Returns the next correction. Skips expanding claims once the API server has refused an
   * expansion, so that the refusal does not block other work. {@link Housekeeping} retries the
   * expansion when there is nothing else to do.
   */
  static Optional<Action> next(DesiredState desired, Observation seen) {
    return own(desired, seen)
        .or(() -> makeAnew(seen))
        .or(() -> recreateMissing(seen))
        .or(() -> seen.recorded().growthRefused() ? Optional.empty() : grow(desired, seen));
  }

  /** Returns the claims of current or future members that are smaller than the spec requests. */
  public static List<ObservedClaim> tooSmall(DesiredState desired, Observation seen) {
    return seen.claims().headMap(used(desired, seen)).values().stream()
        .filter(claim -> claim.bytes() < desired.storageBytes())
        // The user may be leaving the old class because it cannot expand volumes.
        .filter(claim -> !(desired.volumes().replace() && StorageMove.isDue(desired, seen, claim)))
        .toList();
  }

  /**
   * Frees the claim's name for a successor, so {@code retainStorage} can keep only the volume.
   * Returns empty if that volume is unknown.
   */
  static Optional<Action> discardClaim(Situation situation, ObservedClaim claim, String why) {
    if (!situation.desired().retainStorage() || claim.lost()) {
      return Optional.of(new Action.DeleteClaim(claim.name(), claim.uid(), why));
    }
    return release(situation, claim, why);
  }

  /** Deletes a claim, but keeps its volume. Returns empty if that volume is unknown. */
  static Optional<Action> release(Situation situation, ObservedClaim claim, String why) {
    return situation
        .seen()
        .topology()
        .volumeOf(claim)
        .map(volume -> new Action.ReleaseVolume(claim.name(), claim.uid(), volume.name(), why));
  }

  static Optional<Action> grow(DesiredState desired, Observation seen) {
    return tooSmall(desired, seen).stream()
        .filter(claim -> claim.bound() && !claim.terminating())
        .min(Comparator.comparingInt(ObservedClaim::ordinal))
        .map(claim -> new Action.GrowClaim(claim.name(), claim.version(), desired.storageBytes()));
  }

  /**
   * Removes the owner reference that earlier releases put on claims. With that reference,
   * Kubernetes would garbage-collect a claim when its owner is deleted.
   */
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
            .map(pod -> MemberPodLifecycle.deletePod(pod, "its claim is being recreated: " + why))
        : Optional.of(new Action.DeleteClaim(claim.name(), claim.uid(), why));
  }

  /**
   * Deletes an unscheduled pod whose claim is gone, so that the StatefulSet creates both again. The
   * StatefulSet controller does not watch claims.
   */
  private static Optional<Action> recreateMissing(Observation seen) {
    return seen.pods().values().stream()
        .filter(pod -> seen.topology().unscheduledSince().containsKey(pod.name()))
        .filter(pod -> pod.address().isEmpty() && !seen.claims().containsKey(pod.ordinal()))
        .findFirst()
        .map(pod -> MemberPodLifecycle.deletePod(pod, "its claim is gone"));
  }

  private static Optional<Action> own(DesiredState desired, Observation seen) {
    int cared = desired.retainStorage() ? Integer.MAX_VALUE : used(desired, seen);
    return seen.claims().headMap(cared).values().stream()
        .filter(claim -> !claim.asWanted() && !claim.terminating())
        .filter(claim -> !claim.inherited() || isOfThisCluster(seen, claim))
        .findFirst()
        .map(claim -> new Action.OwnClaim(claim.name(), claim.version()));
  }

  /**
   * Returns the first ordinal above all current and desired members. If no node reports the
   * members, returns the largest int, so that every claim counts as used.
   */
  private static int used(DesiredState desired, Observation seen) {
    return seen.leaderOrLatest()
        .map(status -> MemberPodLifecycle.inUse(desired, status.configuration().configuration()))
        .map(inUse -> Math.max(inUse, desired.replicas()))
        .orElse(Integer.MAX_VALUE);
  }

  /**
   * Whether the node on this claim reports this cluster's id. A claim that predates the RaftCluster
   * is adopted only then, because it might otherwise hold another cluster's data.
   */
  private static boolean isOfThisCluster(Observation seen, ObservedClaim claim) {
    return seen.node(claim.ordinal())
        .filter(node -> node.clusterId().isPresent())
        .filter(node -> node.clusterId().equals(seen.recorded().clusterId()))
        .isPresent();
  }
}
