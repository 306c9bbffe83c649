package sys.storage.raftcluster.operator.deletion;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.pass.act.KubernetesWrites;
import sys.storage.raftcluster.operator.pass.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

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

  /** A pod on a lost Kubernetes node never ends, and the API server may refuse the scaling. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final KubernetesWrites kubernetes;

  private final InstantSource clock;

  public ClusterFinalizer(KubernetesWrites kubernetes, InstantSource clock) {
    this.kubernetes = kubernetes;
    this.clock = clock;
  }

  /**
   * Performs the next cleanup step.
   *
   * @return whether nothing was left to do
   */
  public boolean isOver(RaftCluster cluster, DeletionCause cause, KubernetesObjects objects) {
    return switch (cause) {
      case USER -> !freesClaims(cluster, objects) && !stopsMembers(cluster, objects);
      case ORPHANED -> !freesClaims(cluster, objects);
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

  /**
   * Stops the members while the archive still has its pod, Service and Secrets, so that it gets
   * their last writes. Returns true while a member is left.
   */
  private boolean stopsMembers(RaftCluster cluster, KubernetesObjects objects) {
    Instant deleted = Instant.parse(cluster.getMetadata().getDeletionTimestamp());
    Optional<String> version = objects.workload().version(ManagedObject.STATEFUL_SET);
    if (!cluster.getSpec().backup().archive()
        || version.isEmpty()
        || clock.instant().isAfter(deleted.plus(PATIENCE))) {
      return false;
    }
    if (objects.workload().replicas().orElse(0) > 0) {
      kubernetes.apply(cluster, ManagedObject.STATEFUL_SET, 0, DisruptionBudget.NONE, version);
    }
    return !objects.pods().isEmpty();
  }
}
