package sys.storage.raftcluster.operator.observe;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.workload.VoterAffinity;

/**
 * The PersistentVolume of a claim.
 *
 * @param nodes the existing Kubernetes nodes that can mount the volume
 * @param local whether the volume is tied to a host name, and so is lost with that host. A zone
 *     without nodes, in contrast, keeps its volumes
 * @param place the node or zone that the volume is tied to; empty if there is none
 */
public record ObservedVolume(String name, Set<String> nodes, boolean local, String place) {

  public ObservedVolume {
    nodes = Set.copyOf(nodes);
  }

  static ObservedVolume of(PersistentVolume volume, List<Node> nodes) {
    Optional<NodeSelector> selector =
        Optional.ofNullable(volume.getSpec().getNodeAffinity())
            .map(VolumeNodeAffinity::getRequired);
    List<NodeSelectorTerm> terms =
        selector.map(NodeSelector::getNodeSelectorTerms).orElse(List.of());
    return new ObservedVolume(
        volume.getMetadata().getName(),
        nodes.stream()
            .filter(node -> selector.map(it -> SchedulingRules.selects(it, node)).orElse(true))
            .map(node -> node.getMetadata().getName())
            .collect(toSet()),
        !terms.isEmpty() && terms.stream().allMatch(ObservedVolume::namesHost),
        terms.stream()
            .flatMap(ObservedVolume::ties)
            .flatMap(rule -> rule.getValues().stream())
            .distinct()
            .collect(joining(",")));
  }

  private static boolean namesHost(NodeSelectorTerm term) {
    return ties(term)
        .map(NodeSelectorRequirement::getKey)
        .anyMatch(key -> key.equals(VoterAffinity.HOST) || key.equals("metadata.name"));
  }

  private static Stream<NodeSelectorRequirement> ties(NodeSelectorTerm term) {
    return Stream.concat(term.getMatchExpressions().stream(), term.getMatchFields().stream())
        .filter(rule -> "In".equals(rule.getOperator()));
  }
}
