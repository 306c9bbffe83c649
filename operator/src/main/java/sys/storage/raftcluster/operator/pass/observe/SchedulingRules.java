package sys.storage.raftcluster.operator.pass.observe;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sys.storage.raftcluster.api.RaftClusterSpec;

/** Evaluates node selectors and taints, as the Kubernetes scheduler does. */
final class SchedulingRules {

  private SchedulingRules() {}

  /** Whether the spec's tolerations and required node affinity allow a pod on the node. */
  static boolean admit(RaftClusterSpec spec, Node node) {
    boolean selected =
        Optional.ofNullable(spec.affinity().getNodeAffinity())
            .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
            .map(selector -> selects(selector, node))
            .orElse(true);
    return selected
        && Stream.ofNullable(node.getSpec())
            .flatMap(it -> it.getTaints().stream())
            .filter(taint -> !"PreferNoSchedule".equals(taint.getEffect()))
            .allMatch(taint -> spec.tolerations().stream().anyMatch(it -> tolerates(it, taint)));
  }

  static boolean selects(NodeSelector selector, Node node) {
    Map<String, String> labels = node.getMetadata().getLabels();
    Map<String, String> fields = Map.of("metadata.name", node.getMetadata().getName());
    return selector.getNodeSelectorTerms().stream()
        .filter(term -> !term.getMatchExpressions().isEmpty() || !term.getMatchFields().isEmpty())
        .anyMatch(term ->
            term.getMatchExpressions().stream().allMatch(it -> holds(it, labels))
                && term.getMatchFields().stream().allMatch(it -> holds(it, fields)));
  }

  private static boolean holds(NodeSelectorRequirement rule, Map<String, String> values) {
    String value = values.get(rule.getKey());
    return switch (text(rule.getOperator())) {
      case "In" -> value != null && rule.getValues().contains(value);
      case "NotIn" -> value == null || !rule.getValues().contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      case "Gt" -> rule.getValues().stream().anyMatch(bound -> isLess(bound, text(value)));
      case "Lt" -> rule.getValues().stream().anyMatch(bound -> isLess(text(value), bound));
      default -> false;
    };
  }

  private static boolean isLess(String left, String right) {
    try {
      return Long.parseLong(left) < Long.parseLong(right);
    } catch (NumberFormatException _) {
      return false;
    }
  }

  private static boolean tolerates(Toleration toleration, Taint taint) {
    String effect = text(toleration.getEffect());
    String key = text(toleration.getKey());
    return (effect.isEmpty() || effect.equals(taint.getEffect()))
        && (key.isEmpty() || key.equals(taint.getKey()))
        && ("Exists".equals(toleration.getOperator())
            || text(toleration.getValue()).equals(text(taint.getValue())));
  }

  private static String text(@Nullable String value) {
    return Objects.requireNonNullElse(value, "");
  }
}
