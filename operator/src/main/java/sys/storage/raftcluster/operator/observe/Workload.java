package sys.storage.raftcluster.operator.observe;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * The objects that carry the cluster.
 *
 * @param replicas of the StatefulSet; empty while there is none
 * @param maxUnavailable of the disruption budget; empty while there is none
 * @param notCreated why the StatefulSet's controller cannot create a pod or a claim, in the API
 *     server's words
 * @param versions the {@code resourceVersion} of each object that exists
 * @param wrong objects that are missing or differ from what they should be, apart from these two
 *     numbers, with the first difference
 * @param givenUp objects that differ as well and are left so for now
 * @param taken names of objects that are not the cluster's own and have their names
 * @param unlabelled pods that run on the cluster's claims and have lost the label by which they are
 *     found, with their versions
 * @param former kinds and names of objects that a former resource of the same name left behind, and
 *     that go with it
 * @param adminSecrets what opens the admin API of the members
 * @param tls how far the members are between plain text and TLS
 * @param primary how a standby reaches its primary
 */
public record Workload(
    Optional<Integer> replicas,
    Optional<Integer> maxUnavailable,
    Optional<String> notCreated,
    Map<ManagedObject, String> versions,
    Map<ManagedObject, String> wrong,
    Map<ManagedObject, Unrepaired> givenUp,
    Map<ManagedObject, String> taken,
    Map<String, String> unlabelled,
    SortedSet<String> former,
    AdminSecrets adminSecrets,
    ObservedTls tls,
    ObservedPrimary primary) {

  public Workload {
    versions = Map.copyOf(versions);
    wrong = Map.copyOf(wrong);
    givenUp = Map.copyOf(givenUp);
    taken = Map.copyOf(taken);
    unlabelled = Map.copyOf(unlabelled);
    former = Collections.unmodifiableSortedSet(new TreeSet<>(former));
  }

  /** What is known of a cluster that is no standby, and whose members speak plain text. */
  public Workload(
      Optional<Integer> replicas,
      Optional<Integer> maxUnavailable,
      Optional<String> notCreated,
      Map<ManagedObject, String> versions,
      Map<ManagedObject, String> wrong,
      Map<ManagedObject, Unrepaired> givenUp,
      Map<ManagedObject, String> taken,
      Map<String, String> unlabelled,
      SortedSet<String> former,
      AdminSecrets adminSecrets) {
    this(
        replicas,
        maxUnavailable,
        notCreated,
        versions,
        wrong,
        givenUp,
        taken,
        unlabelled,
        former,
        adminSecrets,
        ObservedTls.PLAIN,
        ObservedPrimary.NONE);
  }

  /** Which version of an object was read; empty when there was none. */
  public Optional<String> version(ManagedObject piece) {
    return Optional.ofNullable(versions.get(piece));
  }

  /** Nodes as the members of this cluster are asked. */
  public Nodes reach(Nodes nodes) {
    return nodes.over(tls.access()).with(adminSecrets);
  }
}
