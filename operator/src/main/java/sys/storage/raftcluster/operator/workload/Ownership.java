package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.List;
import sys.storage.raftcluster.api.RaftCluster;

/** Tells a cluster's own objects from those of others. */
public final class Ownership {

  /** The field manager name under which the operator writes objects. */
  public static final String FIELD_MANAGER = "raftcluster-operator";

  private Ownership() {}

  /**
   * Whether the object has a name that the cluster needs but does not belong to the cluster. An
   * object counts as the cluster's own if a RaftCluster owns it, or if it has no other controller
   * and has the cluster label or the digest annotation. One of these marks is enough, because the
   * others may have been removed. For example, an object that was restored from a backup has no
   * owner.
   */
  public static boolean isForeign(RaftCluster cluster, HasMetadata object) {
    ObjectMeta metadata = object.getMetadata();
    List<OwnerReference> owners = metadata.getOwnerReferences();
    if (owners.stream().anyMatch(owner -> owner.getKind().equals(cluster.getKind()))) {
      return false;
    }
    boolean controlled =
        owners.stream().anyMatch(owner -> Boolean.TRUE.equals(owner.getController()));
    boolean marked =
        cluster.getMetadata().getName().equals(metadata.getLabels().get(Labels.CLUSTER))
            || metadata.getAnnotations().containsKey(DesiredObjects.DIGEST);
    return controlled || !marked;
  }

  /** Whether the object has an owner of the given kind with a different UID. */
  public static boolean isOfAnother(HasMetadata object, String kind, String uid) {
    return object.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getKind().equals(kind) && !owner.getUid().equals(uid));
  }
}
