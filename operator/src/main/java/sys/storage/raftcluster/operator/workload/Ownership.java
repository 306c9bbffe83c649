package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/** Tells a cluster's own objects from those of others. */
public final class Ownership {

  /** The field manager name under which the operator writes objects. */
  public static final String FIELD_MANAGER = "raftcluster-operator";

  private Ownership() {}

  /**
   * Whether the object has a name that the owner needs, but does not belong to the owner. The
   * operator changes and deletes no such object, whatever its kind.
   *
   * <p>An object belongs to the owner if it refers to an owner of that kind and name. It also does
   * if it has no other controller and has the operator's mark. Either is enough, because the other
   * may have been removed. For example, an object that was restored from a backup has no owner.
   *
   * @param owner a RaftCluster or a RaftBackup
   */
  public static boolean isForeign(HasMetadata owner, HasMetadata object) {
    String name = owner.getMetadata().getName();
    List<OwnerReference> ofKind =
        object.getMetadata().getOwnerReferences().stream()
            .filter(it -> it.getKind().equals(owner.getKind()))
            .toList();
    if (!ofKind.isEmpty()) {
      return ofKind.stream()
          .noneMatch(
              it -> name.equals(it.getName()) || it.getUid().equals(owner.getMetadata().getUid()));
    }
    boolean controlled =
        object.getMetadata().getOwnerReferences().stream()
            .anyMatch(it -> Boolean.TRUE.equals(it.getController()));
    return controlled || !isMarked(name, object);
  }

  private static boolean isMarked(String owner, HasMetadata object) {
    ObjectMeta metadata = object.getMetadata();
    if (object instanceof Pod) {
      // Members' pods belong to their StatefulSet, so this one can only be a backup pod.
      return owner.equals(metadata.getLabels().get(BackupPods.LABEL))
          && FIELD_MANAGER.equals(metadata.getLabels().get(Labels.MANAGED_BY));
    }
    String cluster = metadata.getLabels().get(Labels.CLUSTER);
    // The read replicas of "demo" have the same name as the members of "demo-read".
    boolean ofNeighbour = (owner + "-read").equals(cluster) || owner.equals(cluster + "-read");
    return owner.equals(cluster)
        || (!ofNeighbour && metadata.getAnnotations().containsKey(DesiredObjects.DIGEST));
  }

  /** Whether the object refers to this very owner, and not only to one of the same name. */
  public static boolean isOf(HasMetadata owner, HasMetadata object) {
    return object.getMetadata().getOwnerReferences().stream()
        .anyMatch(it -> it.getUid().equals(owner.getMetadata().getUid()));
  }

  /** Whether the object has an owner of the given kind with a different UID. */
  public static boolean isOfAnother(HasMetadata object, String kind, String uid) {
    return object.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getKind().equals(kind) && !owner.getUid().equals(uid));
  }
}
