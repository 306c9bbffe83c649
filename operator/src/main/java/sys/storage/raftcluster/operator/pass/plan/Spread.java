package sys.storage.raftcluster.operator.pass.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/**
 * How the voters of one configuration are spread over Kubernetes nodes and zones.
 *
 * @param voters the size of the configuration
 * @param nodes the node of each voter whose node is known, by the voter's name
 */
public record Spread(int voters, SortedMap<String, KubernetesNode> nodes) {

  /** A Kubernetes node or a zone, with the voters that may fail with it. */
  public record Domain(String name, List<String> voters) {}

  /** Locates those of the voters that are in {@code counted}. */
  public static Spread of(Observation seen, Set<MemberId> voters, Set<MemberId> counted) {
    var nodes = new TreeMap<String, KubernetesNode>();
    for (MemberId voter : voters) {
      if (counted.contains(voter) && !seen.hasSuccessor(voter)) {
        seen.topology().nodeOf(voter.name()).ifPresent(node -> nodes.put(voter.name(), node));
      }
    }
    return new Spread(voters.size(), nodes);
  }

  /** The Kubernetes node with the most voters. */
  public Domain fullestNode() {
    return fullest(node -> Optional.of(node.name()));
  }

  /** The zone with the most voters. It has no voters if no zone is known. */
  public Domain fullestZone() {
    return fullest(KubernetesNode::zone);
  }

  /** Whether the located voters keep a majority after the loss of any one node or zone. */
  public boolean survives() {
    int lost = Math.max(fullestNode().voters().size(), fullestZone().voters().size());
    return nodes.size() - lost >= QuorumArithmetic.majority(voters);
  }

  /** How many more voters the domain holds than the cluster can lose. */
  public int excess(Domain domain) {
    return Math.max(0, domain.voters().size() - QuorumArithmetic.maxUnavailable(voters));
  }

  /** Zero if no node and no zone holds too many voters. Lower is better. */
  int crowding() {
    return excess(fullestNode()) + excess(fullestZone());
  }

  /** The spread after the voter has moved to the node. */
  Spread with(String voter, KubernetesNode node) {
    var moved = new TreeMap<>(nodes);
    moved.put(voter, node);
    return new Spread(voters, moved);
  }

  /** A node without a label may be in any domain, so its voters count towards each of them. */
  private Domain fullest(Function<KubernetesNode, Optional<String>> label) {
    return nodes.values().stream()
        .flatMap(node -> label.apply(node).stream())
        .map(name ->
            new Domain(
                name,
                nodes.entrySet().stream()
                    .filter(it -> label.apply(it.getValue()).orElse(name).equals(name))
                    .map(Map.Entry::getKey)
                    .toList()))
        .max(Comparator.comparingInt(domain -> domain.voters().size()))
        .orElseGet(() -> new Domain("", List.of()));
  }
}
