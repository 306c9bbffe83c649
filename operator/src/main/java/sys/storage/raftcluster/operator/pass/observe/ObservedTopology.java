package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where a cluster's pods and volumes are.
 *
 * @param unreadable why the Nodes or volumes could not be read. Both maps are then empty
 * @param nodes all Kubernetes nodes, by name
 * @param podNodes the name of each pod's node, by pod name. A force-deleted pod has no node, even
 *     if a finalizer keeps its object
 * @param unscheduledSince the creation time of each pod that waits for a node, by pod name
 * @param volumes by the UID of the claim
 * @param stranded why a pod is {@linkplain StrandedPods stranded}, by pod UID
 */
public record ObservedTopology(
    Optional<String> unreadable,
    Map<String, KubernetesNode> nodes,
    Map<String, String> podNodes,
    Map<String, Instant> unscheduledSince,
    Map<String, ObservedVolume> volumes,
    Map<String, String> stranded) {

  public static final ObservedTopology UNKNOWN =
      new ObservedTopology(
          Optional.of("they were not read"), Map.of(), Map.of(), Map.of(), Map.of());

  public ObservedTopology {
    nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    podNodes = Map.copyOf(podNodes);
    unscheduledSince = Map.copyOf(unscheduledSince);
    volumes = Map.copyOf(volumes);
    stranded = Map.copyOf(stranded);
  }

  /** A topology without stranded pods. */
  public ObservedTopology(
      Optional<String> unreadable,
      Map<String, KubernetesNode> nodes,
      Map<String, String> podNodes,
      Map<String, Instant> unscheduledSince,
      Map<String, ObservedVolume> volumes) {
    this(unreadable, nodes, podNodes, unscheduledSince, volumes, Map.of());
  }

  /** Records which of the pods are stranded. */
  public ObservedTopology withStranded(Collection<Pod> pods, Instant now) {
    var causes = new HashMap<String, String>();
    for (Pod pod : pods) {
      Optional<Instant> lostAt =
          nodeOf(pod.getMetadata().getName()).filter(it -> !it.ready()).map(KubernetesNode::since);
      StrandedPods.cause(pod, lostAt, now)
          .ifPresent(why -> causes.put(pod.getMetadata().getUid(), why));
    }
    return new ObservedTopology(unreadable, nodes, podNodes, unscheduledSince, volumes, causes);
  }

  public Optional<KubernetesNode> nodeOf(String pod) {
    return Optional.ofNullable(podNodes.get(pod)).map(nodes::get);
  }

  public Optional<ObservedVolume> volumeOf(ObservedClaim claim) {
    return Optional.ofNullable(volumes.get(claim.uid()));
  }

  /** Whether the pod's node is known to be deleted or not ready. */
  public boolean isOnLostNode(String pod) {
    return unreadable.isEmpty()
        && podNodes.containsKey(pod)
        && nodeOf(pod).filter(KubernetesNode::ready).isEmpty();
  }

  /** Whether the pod's node is known to be lost or cordoned. */
  public boolean isOnLeavingNode(String pod) {
    return isOnLostNode(pod) || nodeOf(pod).filter(KubernetesNode::cordoned).isPresent();
  }
}
