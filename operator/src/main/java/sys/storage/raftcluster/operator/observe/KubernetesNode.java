package sys.storage.raftcluster.operator.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.workload.VoterAffinity;

/**
 * A Kubernetes node, from the point of view of one cluster.
 *
 * @param since when {@code ready} last changed
 * @param suitable whether the node's taints and the required node affinity admit a member
 */
public record KubernetesNode(
    String name,
    Optional<String> zone,
    boolean ready,
    Instant since,
    boolean cordoned,
    boolean suitable) {

  static KubernetesNode of(Node node, RaftClusterSpec spec, Instant now) {
    Optional<NodeCondition> ready =
        Stream.ofNullable(node.getStatus())
            .flatMap(status -> status.getConditions().stream())
            .filter(condition -> "Ready".equals(condition.getType()))
            .findFirst();
    return new KubernetesNode(
        node.getMetadata().getName(),
        Optional.ofNullable(node.getMetadata().getLabels().get(VoterAffinity.ZONE))
            .filter(zone -> !zone.isEmpty()),
        ready.filter(condition -> "True".equals(condition.getStatus())).isPresent(),
        ready.map(NodeCondition::getLastTransitionTime).map(Instant::parse).orElse(now),
        node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable()),
        SchedulingRules.admit(spec, node));
  }

  /** Whether the scheduler may put a member here, provided that the node has room. */
  public boolean acceptsMembers() {
    return ready && !cordoned && suitable;
  }
}
