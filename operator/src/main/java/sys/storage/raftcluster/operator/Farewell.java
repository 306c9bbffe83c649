package sys.storage.raftcluster.operator;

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
import sys.storage.raftcluster.operator.observe.Workload;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * What is done before a deleted RaftCluster goes: its claims are deleted, unless it says {@code
 * retainStorage} now, also while it sleeps or is paused, or no user has deleted it. The garbage
 * collector takes the rest, and never a claim: none has an owner.
 */
final class Farewell {

  private static final Logger LOG = LoggerFactory.getLogger(Farewell.class);
  private static final int CONFLICT = 409;
  private static final int CLIENT_ERRORS = 400;
  private static final int SERVER_ERRORS = 500;

  /** After this time every API server knows that the definition was deleted before. */
  private static final Duration REFLECTION = Duration.ofSeconds(2);

  private final KubernetesWrites kubernetes;
  private final InstantSource clock;

  Farewell(KubernetesWrites kubernetes, InstantSource clock) {
    this.kubernetes = kubernetes;
    this.clock = clock;
  }

  /**
   * Makes what changes are due.
   *
   * @return whether nothing was left to do: only then may the resource go. A StatefulSet of which
   *     the controller has an older version may still make a claim
   */
  boolean isOver(RaftCluster cluster, DeletionCause cause, KubernetesObjects objects) {
    return switch (cause) {
      case ORPHANED -> !freesClaims(cluster, objects);
      case DEFINITION -> {
        LOG.warn(
            "{}/{} is being deleted because its CRD was deleted: its pods and volumes are kept"
                + " for the next RaftCluster with this name",
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName());
        kubernetes.orphan(cluster);
        yield false; // The garbage collector lets go of everything first.
      }
      case USER ->
          cluster.getSpec().retainStorage()
              ? !freesClaims(cluster, objects)
              : !stopsPods(cluster, objects.workload()) && !deletesClaims(cluster, objects);
    };
  }

  /** Those that a former release gave an owner. */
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

  /** Stops the pods first: a StatefulSet that makes pods makes claims too, which would be left. */
  private boolean stopsPods(RaftCluster cluster, Workload workload) {
    Optional<String> version = workload.version(ManagedObject.STATEFUL_SET);
    if (version.isEmpty() || workload.replicas().filter(it -> it > 0).isEmpty()) {
      return false;
    }
    try {
      kubernetes.apply(cluster, ManagedObject.STATEFUL_SET, 0, 0, version);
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
