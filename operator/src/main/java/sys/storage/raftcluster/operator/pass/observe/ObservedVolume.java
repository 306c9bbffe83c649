package sys.storage.raftcluster.operator.pass.observe;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sys.storage.raftcluster.operator.workload.VoterAffinity;

/**
 * The PersistentVolume of a claim.
 *
 * @param nodes the existing Kubernetes nodes that can mount the volume
 * @param local whether the volume is tied to one host, and so is lost with that host. A zone
 *     without nodes, in contrast, keeps its volumes
 * @param place the node or zone that the volume is tied to; empty if there is none
 * @param hostMissingSince when this operator first missed the host of a local volume
 */
public record ObservedVolume(
    String name,
    Set<String> nodes,
    boolean local,
    String place,
    Optional<Instant> hostMissingSince) {

  /**
   * Drivers of local volumes name the host by labels of their own, such as {@code
   * topology.topolvm.io/node} and {@code openebs.io/nodename}.
   */
  private static final Pattern DRIVERS_HOST_KEY = Pattern.compile(".+/(host|node)-?(name|id)?");

  public ObservedVolume {
    nodes = Set.copyOf(nodes);
  }

  /** Whether the volume is local to a Kubernetes node that does not exist. */
  public boolean lacksHost() {
    return local && nodes.isEmpty();
  }

  ObservedVolume missedSince(Instant time) {
    return new ObservedVolume(name, nodes, local, place, Optional.of(time));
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
            .filter(node ->
                selector.map(it -> SchedulingRules.selects(it, node)).orElse(true)
                    || terms.stream().anyMatch(term -> awaitsDriver(term, node)))
            .map(node -> node.getMetadata().getName())
            .collect(toSet()),
        !terms.isEmpty() && terms.stream().allMatch(term -> namesHost(term, nodes)),
        terms.stream()
            .flatMap(ObservedVolume::ties)
            .flatMap(rule -> rule.getValues().stream())
            .distinct()
            .collect(joining(",")),
        Optional.empty());
  }

  private static boolean namesHost(NodeSelectorTerm term, List<Node> nodes) {
    return ties(term)
        .map(NodeSelectorRequirement::getKey)
        .anyMatch(key ->
            key.equals(VoterAffinity.HOST)
                || key.equals("metadata.name")
                || (DRIVERS_HOST_KEY.matcher(key).matches() && !isShared(key, nodes)));
  }

  /** Whether two Kubernetes nodes have the same value for the label, which then names a group. */
  private static boolean isShared(String key, List<Node> nodes) {
    List<String> values =
        nodes.stream()
            .flatMap(node -> Stream.ofNullable(node.getMetadata().getLabels().get(key)))
            .toList();
    return Set.copyOf(values).size() < values.size();
  }

  /**
   * Whether the volume's host still lacks the driver's label. A host that registers again gets that
   * label only when the driver has started there.
   */
  private static boolean awaitsDriver(NodeSelectorTerm term, Node node) {
    return ties(term)
        .filter(rule -> rule.getValues().contains(node.getMetadata().getName()))
        .map(NodeSelectorRequirement::getKey)
        .filter(DRIVERS_HOST_KEY.asMatchPredicate())
        .anyMatch(key -> !node.getMetadata().getLabels().containsKey(key));
  }

  private static Stream<NodeSelectorRequirement> ties(NodeSelectorTerm term) {
    return Stream.concat(term.getMatchExpressions().stream(), term.getMatchFields().stream())
        .filter(rule -> "In".equals(rule.getOperator()));
  }
}
