package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sys.storage.raftcluster.api.RaftCluster;

/**
 * Records which RaftCluster a claim belongs to. An annotation is used, never an owner reference, so
 * that only the operator deletes claims. With an owner reference, a foreground deletion of the
 * RaftCluster would make the garbage collector delete the claim before the operator could check
 * whether the user wants to keep it. The garbage collector would also delete the claim when the CRD
 * is deleted.
 */
public final class ClaimOwner {

  /** Annotation of a claim: the UID of its RaftCluster. */
  public static final String MARK = RaftCluster.GROUP + "/raftcluster-uid";

  private static final Set<String> NEVER = Set.of("StatefulSet", "Pod", "RaftCluster");

  private ClaimOwner() {}

  /** Whether the claim belongs to this RaftCluster. Earlier releases used an owner reference. */
  public static boolean isOwned(RaftCluster cluster, PersistentVolumeClaim claim) {
    String uid = cluster.getMetadata().getUid();
    return uid.equals(claim.getMetadata().getAnnotations().get(MARK))
        || claim.getMetadata().getOwnerReferences().stream()
            .anyMatch(owner -> owner.getUid().equals(uid));
  }

  /** Whether the claim is older than the RaftCluster and has not been adopted by it. */
  public static boolean isInherited(RaftCluster cluster, PersistentVolumeClaim claim) {
    // The API server writes both times as RFC 3339 in UTC, so they compare as strings.
    return !isOwned(cluster, claim)
        && claim
                .getMetadata()
                .getCreationTimestamp()
                .compareTo(cluster.getMetadata().getCreationTimestamp())
            < 0;
  }

  /** Whether the garbage collector would delete the claim together with another object. */
  public static boolean isCollected(PersistentVolumeClaim claim) {
    return claim.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> NEVER.contains(owner.getKind()));
  }

  /** Whether a claim has the owners, labels and annotations that its RaftCluster requires. */
  public static boolean isAsWanted(
      RaftCluster cluster, Optional<StatefulSet> set, PersistentVolumeClaim claim) {
    return !isCollected(claim) && ClaimMetadata.changes(cluster, set, claim).isEmpty();
  }

  /** Returns the merge patch that gives the claim's metadata the desired state. */
  public static Map<String, Object> patch(
      RaftCluster cluster, Optional<StatefulSet> set, PersistentVolumeClaim claim) {
    var patch = new HashMap<>(ClaimMetadata.changes(cluster, set, claim).toMergePatch());
    patch.put("ownerReferences", otherOwners(claim));
    return patch;
  }

  private static List<OwnerReference> otherOwners(PersistentVolumeClaim claim) {
    return claim.getMetadata().getOwnerReferences().stream()
        .filter(owner -> !NEVER.contains(owner.getKind()))
        .toList();
  }
}
