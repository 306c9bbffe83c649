package sys.storage.raftcluster.operator.deletion;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raftcluster.api.RaftCluster;
import sys.storage.raftcluster.operator.act.KubernetesWrites;
import sys.storage.raftcluster.operator.observe.KubernetesObjects;
import sys.storage.raftcluster.operator.observe.ObservedClaim;
import sys.storage.raftcluster.operator.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Cleans up before a deleted RaftCluster disappears. This class deletes the PersistentVolumeClaims,
 * even those of a hibernating or paused cluster. It keeps them if the spec currently sets {@code
 * retainStorage}, or if no user asked to delete the cluster (see {@link DeletionCause}). The
 * garbage collector deletes the other objects, but never a claim, because claims have no owner
 * reference.
 *
 * <p>Without an operator, a deleted RaftCluster keeps its finalizer until one starts, and the
 * deletion of the CRD stays pending too. After the CRD is installed again, a RaftCluster of the
 * same name adopts the pods and the volumes.
 */
public final class ClusterFinalizer {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterFinalizer.class);
  private static final int CONFLICT = 409;
  private static final int CLIENT_ERRORS = 400;
  private static final int SERVER_ERRORS = 500;

  /**
   * How long after the RaftCluster's deletion its claims are deleted. The claims must be kept if
   * the CRD was deleted, and this delay gives every API server time to learn of that.
   */
  private static final Duration REFLECTION = Duration.ofSeconds(2);

  private final KubernetesWrites kubernetes;
  private final InstantSource clock;

  public ClusterFinalizer(KubernetesWrites kubernetes, InstantSource clock) {
    this.kubernetes = kubernetes;
    this.clock = clock;
  }

  /**
   * Performs the next cleanup step.
   *
   * @return whether nothing was left to do. Only then may the resource disappear, because a
   *     controller with a stale copy of the StatefulSet may still create a claim.
   */
  public boolean isOver(RaftCluster cluster, DeletionCause cause, KubernetesObjects objects) {
    return switch (cause) {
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
      case USER ->
          cluster.getSpec().retainStorage()
              ? !freesClaims(cluster, objects)
              : !stopsPods(cluster, objects.workload()) && !deletesClaims(cluster, objects);
    };
  }

  /**
   * Removes owner references that an earlier release put on claims. Returns true if it found any.
   */
  private boolean freesClaims(RaftCluster cluster, KubernetesObjects objects) {
    List<ObservedClaim> due = claims(objects, ObservedClaim::collected);
    due.forEach(claim -> kubernetes.ownClaim(cluster, claim.name(), claim.version()));
    return !due.isEmpty();
  }

  private boolean deletesClaims(RaftCluster cluster, KubernetesObjects objects) {
    List<ObservedClaim> due = claims(objects, _ -> true);
    Instant deleted = Instant.parse(cluster.getMetadata().getDeletionTimestamp());
    if (!due.isEmpty() && !clock.instant().isBefore(deleted.plus(REFLECTION))) {
      due.forEach(claim -> kubernetes.deleteClaim(cluster, claim.name(), claim.uid()));
    }
    return !due.isEmpty();
  }

  private static List<ObservedClaim> claims(
      KubernetesObjects objects, Predicate<ObservedClaim> wanted) {
    return objects.claims().values().stream()
        .filter(it -> !it.terminating() && !it.inherited())
        .filter(wanted)
        .toList();
  }

  /**
   * Scales the StatefulSet to zero before the claims are deleted. Otherwise the StatefulSet
   * controller could create new claims, which would be left behind.
   */
  private boolean stopsPods(RaftCluster cluster, ObservedWorkload workload) {
    Optional<String> version = workload.version(ManagedObject.STATEFUL_SET);
    if (version.isEmpty() || workload.replicas().filter(it -> it > 0).isEmpty()) {
      return false;
    }
    try {
      kubernetes.apply(cluster, ManagedObject.STATEFUL_SET, 0, DisruptionBudget.NONE, version);
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() == CONFLICT || e.getCode() < CLIENT_ERRORS || e.getCode() >= SERVER_ERRORS) {
        throw e;
      }
      LOG.warn(
          "cannot scale down {} before its pods are deleted: {}",
          cluster.getMetadata().getName(),
          e.getMessage());
      return false;
    }
  }
}
