package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * The rules that keep the Kubernetes objects as the spec describes them. None needs a leader.
 *
 * <ol>
 *   <li>Objects of a former resource with this name still exist: wait.
 *   <li>An object that belongs to someone else has a name that the cluster needs: wait.
 *   <li>The disruption budget allows too many evictions: {@link Evictions}.
 *   <li>An update has just become too small for the data, or large enough: {@link MemoryFit}.
 *   <li>The cluster is to become a standby or a primary, or a member has the wrong endpoints or
 *       credentials for the primary: {@link StandbyTransition}.
 *   <li>A certificate is missing or about to expire, or the members are ready for the next TLS
 *       stage: write the Secret ({@link TlsMaintenance}).
 *   <li>A volume probe is left over, or the spec names volumes in use: {@link VolumeProof}.
 *   <li>An object is missing or was altered: apply it.
 * </ol>
 */
final class ObjectRules {

  private ObjectRules() {}

  static Optional<Action> next(DesiredState desired, Observation seen, Instant now) {
    return formerObjects(seen)
        .or(() -> namesTaken(seen))
        .or(() -> Evictions.restrict(desired, seen, now))
        .or(() -> MemoryFit.beforeWrites(seen))
        .or(() -> StandbyTransition.next(desired, seen))
        .or(() -> TlsMaintenance.next(seen))
        .or(() -> VolumeProof.maintain(desired, seen))
        .or(() -> objects(desired, seen));
  }

  /**
   * Waits while the objects of a former RaftCluster with the same name are being deleted, so that
   * this cluster does not take them over.
   */
  private static Optional<Action> formerObjects(Observation seen) {
    return seen.workload().former().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Action.Hold.asBefore(
                HoldReason.FORMER_OBJECTS,
                "objects of a former RaftCluster with this name are still being deleted: %s"
                    .formatted(String.join(", ", seen.workload().former()))));
  }

  /**
   * Waits if an object that belongs to someone else has the name of an object that the cluster
   * cannot do without. The cluster needs its StatefulSet to run, the admin Secret for calls to its
   * members, and the peer Service to bootstrap.
   */
  private static Optional<Action> namesTaken(Observation seen) {
    Map<ManagedObject, String> taken = seen.workload().taken();
    return Stream.of(
            ManagedObject.STATEFUL_SET, ManagedObject.ADMIN_SECRET, ManagedObject.PEER_SERVICE)
        .filter(taken::containsKey)
        .filter(managedObject ->
            managedObject != ManagedObject.PEER_SERVICE || !seen.recorded().bootstrapped())
        .findFirst()
        .map(managedObject ->
            Action.Hold.asBefore(
                HoldReason.NAME_TAKEN, HoldReason.nameTaken(List.of(taken.get(managedObject)))));
  }

  static Optional<Action> objects(DesiredState desired, Observation seen) {
    ObservedWorkload workload = seen.workload();
    for (ManagedObject managedObject : ManagedObject.values()) {
      if (workload.wrong().containsKey(managedObject)) {
        // A recreated StatefulSet must keep the pods of members that have yet to be removed.
        int replicas =
            workload.replicas().orElseGet(() -> Math.max(desired.replicas(), podsOfMembers(seen)));
        // A new budget allows no eviction until a leader reports the voters.
        DisruptionBudget budget =
            workload
                .budget()
                .orElseGet(() -> DisruptionBudget.ofFirst(desired.names(), replicas, 0));
        return Optional.of(new Action.Apply(managedObject, replicas, budget));
      }
    }
    return Optional.empty();
  }

  private static int podsOfMembers(Observation seen) {
    return seen.pods().isEmpty() ? 0 : seen.pods().lastKey() + 1;
  }
}
