package sys.storage.raftcluster.operator.deletion;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.act.KubernetesWrites;
import sys.storage.raftcluster.operator.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.observe.ObservedClaim;

/**
 * Makes sure that the claims outlive a deleted RaftCluster. The garbage collector deletes the other
 * objects, but never a claim, because claims have no owner reference.
 *
 * <p>Without an operator, a deleted RaftCluster keeps its finalizer until one starts, and the
 * deletion of the CRD stays pending too. After the CRD is installed again, a RaftCluster of the
 * same name adopts the pods and the volumes.
 */
public final class ClusterFinalizer {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterFinalizer.class);
  private final KubernetesWrites kubernetes;

  public ClusterFinalizer(KubernetesWrites kubernetes) {
    this.kubernetes = kubernetes;
  }

  /**
   * Performs the next cleanup step.
   *
   * @return whether nothing was left to do
   */
  public boolean isOver(RaftCluster cluster, DeletionCause cause, KubernetesObjects objects) {
    return switch (cause) {
      case USER, ORPHANED -> !freesClaims(cluster, objects);
      case DEFINITION -> {
        LOG.warn(
            "{}/{} is being deleted because its CRD was deleted: its pods and volumes are kept"
                + " for the next RaftCluster with this name",
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName());
        kubernetes.orphan(cluster);
        yield false; // The garbage collector must orphan the objects first.
      }
    };
  }

  /**
   * Removes owner references that an earlier release put on claims. Returns true if it found any.
   */
  private boolean freesClaims(RaftCluster cluster, KubernetesObjects objects) {
    List<ObservedClaim> due =
        objects.claims().values().stream()
            .filter(it -> it.collected() && !it.terminating() && !it.inherited())
            .toList();
    due.forEach(claim -> kubernetes.ownClaim(cluster, claim.name(), claim.version()));
    return !due.isEmpty();
  }
}
