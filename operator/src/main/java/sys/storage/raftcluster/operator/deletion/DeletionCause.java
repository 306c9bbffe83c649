package sys.storage.raftcluster.operator.deletion;

import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collection;
import sys.storage.raftcluster.api.RaftCluster;

/** Why a RaftCluster is marked as deleted. Its pods stop only at a user's request. */
public enum DeletionCause {
  /** A user deletes this cluster. */
  USER,

  /** A user deletes only the resource, and wants to keep all objects that it owns. */
  ORPHANED,

  /** The CRD is being deleted, which marks every RaftCluster as deleted. */
  DEFINITION;

  /**
   * The finalizer that {@code kubectl delete --cascade=orphan} sets until all objects are orphaned.
   */
  private static final String ORPHAN = "orphan";

  /**
   * Determines why the cluster is being deleted.
   *
   * @param owned the current state of the objects that were created for the cluster
   */
  public static DeletionCause of(
      RaftCluster cluster, Collection<? extends HasMetadata> owned, KubernetesClient client) {
    if (cluster.getMetadata().getFinalizers().contains(ORPHAN) || isReleased(cluster, owned)) {
      return ORPHANED;
    }
    if (!isDefinitionDeleted(client)) {
      return USER;
    }
    return owned.isEmpty() ? ORPHANED : DEFINITION;
  }

  /** Whether the garbage collector has already orphaned the objects and removed its finalizer. */
  private static boolean isReleased(
      RaftCluster cluster, Collection<? extends HasMetadata> objects) {
    String uid = cluster.getMetadata().getUid();
    return !objects.isEmpty()
        && objects.stream()
            .flatMap(object -> object.getMetadata().getOwnerReferences().stream())
            .noneMatch(owner -> owner.getUid().equals(uid));
  }

  /**
   * Whether the CRD is being deleted. This is detected through API discovery, which lists no create
   * verb for the resource during the deletion. Discovery is used because every user may read it,
   * whereas reading the CRD itself needs cluster-wide rights.
   */
  private static boolean isDefinitionDeleted(KubernetesClient client) {
    APIResourceList resources =
        client.getApiResources(RaftCluster.GROUP + "/" + RaftCluster.VERSION);
    return resources == null
        || resources.getResources().stream()
            .filter(resource -> resource.getName().equals("raftclusters"))
            .noneMatch(resource -> resource.getVerbs().contains("create"));
  }
}
