package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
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
  public static boolean isAsWanted(RaftCluster cluster, PersistentVolumeClaim claim) {
    ObjectMeta metadata = claim.getMetadata();
    return !isCollected(claim)
        && !metadata.getLabels().containsKey(Labels.INSTANCE)
        && metadata.getLabels().entrySet().containsAll(labels(cluster).entrySet())
        && metadata.getAnnotations().entrySet().containsAll(annotations(cluster).entrySet());
  }

  /** Returns the merge patch that gives the claim's metadata the desired state. */
  public static Map<String, Object> patch(RaftCluster cluster, PersistentVolumeClaim claim) {
    var labels = new HashMap<String, @Nullable String>(labels(cluster));
    labels.put(Labels.INSTANCE, null); // In a merge patch, null removes.
    return Map.of(
        "resourceVersion",
        claim.getMetadata().getResourceVersion(),
        "ownerReferences",
        otherOwners(claim),
        "labels",
        labels,
        "annotations",
        annotations(cluster));
  }

  private static Map<String, String> labels(RaftCluster cluster) {
    var labels = new HashMap<>(cluster.getSpec().labels());
    labels.keySet().remove(Labels.INSTANCE);
    labels.putAll(Labels.selector(cluster.getMetadata().getName()));
    return labels;
  }

  private static Map<String, String> annotations(RaftCluster cluster) {
    var annotations = new HashMap<>(cluster.getSpec().annotations());
    annotations.put(MARK, cluster.getMetadata().getUid());
    return annotations;
  }

  private static List<OwnerReference> otherOwners(PersistentVolumeClaim claim) {
    return claim.getMetadata().getOwnerReferences().stream()
        .filter(owner -> !NEVER.contains(owner.getKind()))
        .toList();
  }
}
