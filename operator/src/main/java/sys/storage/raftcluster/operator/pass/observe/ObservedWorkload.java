package sys.storage.raftcluster.operator.pass.observe;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * The observed state of the objects that make up the cluster.
 *
 * @param replicas the StatefulSet's replica count; empty while there is no StatefulSet
 * @param budget the disruption budget; empty while it is missing or has another form
 * @param notCreated the API server's message on why the StatefulSet's controller cannot create a
 *     pod or a claim
 * @param versions the {@code resourceVersion} of each object that exists
 * @param wrong the objects that are missing or differ from their desired state, each with the first
 *     difference; {@code replicas} and {@code budget} are not compared
 * @param givenUp the objects that also differ, but whose repair is paused
 * @param taken foreign objects that occupy names that the cluster needs
 * @param unlabelled the pods that use the cluster's claims but have lost the label by which the
 *     operator finds them, and those whose labels or annotations are not as in the spec, with their
 *     versions
 * @param former the kinds and names of objects that belong to a deleted RaftCluster of the same
 *     name and have not been removed yet
 * @param adminSecrets the secrets for the members' admin API
 * @param tls the cluster's TLS state
 * @param primary the endpoints and credentials of a standby's primary, and the standby calls that
 *     keep failing
 * @param auth empty without {@code spec.auth}
 */
public record ObservedWorkload(
    Optional<Integer> replicas,
    Optional<DisruptionBudget> budget,
    Optional<String> notCreated,
    Map<ManagedObject, String> versions,
    Map<ManagedObject, String> wrong,
    Map<ManagedObject, RepairPause> givenUp,
    Map<ManagedObject, String> taken,
    Map<String, String> unlabelled,
    SortedSet<String> former,
    AdminSecrets adminSecrets,
    ObservedTls tls,
    ObservedPrimary primary,
    ObservedRollout rollout,
    Optional<ObservedAuth> auth) {

  public ObservedWorkload {
    versions = Map.copyOf(versions);
    wrong = Map.copyOf(wrong);
    givenUp = Map.copyOf(givenUp);
    taken = Map.copyOf(taken);
    unlabelled = Map.copyOf(unlabelled);
    former = Collections.unmodifiableSortedSet(new TreeSet<>(former));
  }

  /** Which version of an object was read; empty when there was none. */
  public Optional<String> version(ManagedObject managedObject) {
    return Optional.ofNullable(versions.get(managedObject));
  }

  /** Returns access to the members with this cluster's TLS settings and admin secrets. */
  public AdminClients reach(AdminClients nodes) {
    return nodes.over(tls.access()).with(adminSecrets);
  }
}
