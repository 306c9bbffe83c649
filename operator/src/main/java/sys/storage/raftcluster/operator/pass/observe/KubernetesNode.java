package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSpec;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftClusterSpec;
import sys.storage.raftcluster.operator.workload.VoterAffinity;

/**
 * A Kubernetes node, from the point of view of one cluster.
 *
 * @param since when {@code ready} last changed
 * @param cordoned whether the node is cordoned, or has a taint that announces its drain
 * @param suitable whether the node's taints and the required node affinity admit a member
 * @param platform the operating system and architecture, which an image must match
 */
public record KubernetesNode(
    String name,
    Optional<String> zone,
    boolean ready,
    Instant since,
    boolean cordoned,
    boolean suitable,
    String platform) {

  /** Autoscalers set these taints instead of a cordon. Karpenter renamed its taint in 1.0. */
  private static final Set<String> DRAIN_TAINTS =
      Set.of("karpenter.sh/disrupted", "karpenter.sh/disruption", "ToBeDeletedByClusterAutoscaler");

  static KubernetesNode of(Node node, RaftClusterSpec spec, Instant now) {
    Optional<NodeCondition> ready =
        Stream.ofNullable(node.getStatus())
            .flatMap(status -> status.getConditions().stream())
            .filter(condition -> "Ready".equals(condition.getType()))
            .findFirst();
    Map<String, String> labels = node.getMetadata().getLabels();
    return new KubernetesNode(
        node.getMetadata().getName(),
        Optional.ofNullable(labels.get(VoterAffinity.ZONE)).filter(zone -> !zone.isEmpty()),
        ready.filter(condition -> "True".equals(condition.getStatus())).isPresent(),
        ready.map(NodeCondition::getLastTransitionTime).map(Instant::parse).orElse(now),
        node.getSpec() != null && isCordoned(node.getSpec()),
        SchedulingRules.admit(spec, node),
        labels.getOrDefault("kubernetes.io/os", "")
            + "/"
            + labels.getOrDefault("kubernetes.io/arch", ""));
  }

  private static boolean isCordoned(NodeSpec node) {
    return Boolean.TRUE.equals(node.getUnschedulable())
        || node.getTaints().stream().anyMatch(taint -> DRAIN_TAINTS.contains(taint.getKey()));
  }

  /** Whether the scheduler may put a member here, provided that the node has room. */
  public boolean acceptsMembers() {
    return ready && !cordoned && suitable;
  }
}
