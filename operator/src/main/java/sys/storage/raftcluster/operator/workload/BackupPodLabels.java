package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import sys.storage.raftcluster.api.RaftClusterSpec;

/** The labels of a backup, drill, archive or restore pod. */
final class BackupPodLabels {

  private BackupPodLabels() {}

  /**
   * Returns the labels of a backup pod. It inherits the members' labels, except those that would
   * make a Service or the members' anti-affinity select it.
   *
   * @param own the labels that say what the pod works for
   */
  static Map<String, String> of(RaftClusterSpec spec, Map<String, String> own) {
    var fixed = new TreeMap<>(own);
    // A network policy may require the same name as on the members.
    fixed.put("app.kubernetes.io/name", "raft-node");
    fixed.put(Labels.MANAGED_BY, Ownership.FIELD_MANAGER);
    var labels = new TreeMap<>(spec.labels());
    labels.putAll(spec.podLabels());
    // The Services must not select this pod.
    labels.remove(Labels.CLUSTER);
    labels.putAll(fixed);
    // Anti-affinity works both ways: a pod that the members' rule selects can run on none of their
    // Kubernetes nodes, and keeps members off its own.
    for (LabelSelector selector : repelled(spec)) {
      if (selects(selector, labels)) {
        selector.getMatchLabels().keySet().forEach(labels::remove);
        selector.getMatchExpressions().forEach(it -> labels.remove(it.getKey()));
        labels.putAll(fixed);
      }
    }
    return labels;
  }

  private static List<LabelSelector> repelled(RaftClusterSpec spec) {
    return Stream.ofNullable(spec.affinity().getPodAntiAffinity())
        .flatMap(it -> it.getRequiredDuringSchedulingIgnoredDuringExecution().stream())
        .flatMap(term -> Stream.ofNullable(term.getLabelSelector()))
        .toList();
  }

  private static boolean selects(LabelSelector selector, Map<String, String> labels) {
    return labels.entrySet().containsAll(selector.getMatchLabels().entrySet())
        && selector.getMatchExpressions().stream().allMatch(it -> holds(it, labels));
  }

  private static boolean holds(LabelSelectorRequirement rule, Map<String, String> labels) {
    Optional<String> value = Optional.ofNullable(labels.get(rule.getKey()));
    boolean listed = value.filter(rule.getValues()::contains).isPresent();
    return switch (String.valueOf(rule.getOperator())) {
      case "In" -> listed;
      case "NotIn" -> !listed;
      case "Exists" -> value.isPresent();
      default -> value.isEmpty();
    };
  }
}
