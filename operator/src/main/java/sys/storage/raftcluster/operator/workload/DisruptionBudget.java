package sys.storage.raftcluster.operator.workload;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpecBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Which pods the PodDisruptionBudget protects, and how many of them may be unavailable.
 *
 * <p>The object selects the pods by name, so a recreated pod is protected without the operator. The
 * object uses {@code minAvailable}, because Kubernetes relates {@code maxUnavailable} to the size
 * of the whole StatefulSet, which includes learners.
 */
public record DisruptionBudget(SortedSet<String> pods, int maxUnavailable) {
  /** The argument for building any object other than the PodDisruptionBudget. */
  public static final DisruptionBudget NONE = new DisruptionBudget(new TreeSet<>(), 0);

  private static final String IN = "In";

  public DisruptionBudget {
    pods = Collections.unmodifiableSortedSet(new TreeSet<>(pods));
  }

  /** Protects the first pods of the StatefulSet: at least one, because a selector needs a value. */
  public static DisruptionBudget ofFirst(Names names, int pods, int maxUnavailable) {
    return new DisruptionBudget(
        new TreeSet<>(IntStream.range(0, Math.max(1, pods)).mapToObj(names::pod).toList()),
        maxUnavailable);
  }

  /** Reads the object; empty if an earlier release or another writer gave it a different form. */
  public static Optional<DisruptionBudget> of(PodDisruptionBudget object) {
    PodDisruptionBudgetSpec spec = object.getSpec();
    if (spec.getSelector() == null
        || spec.getMinAvailable() == null
        || spec.getMinAvailable().getIntVal() == null) {
      return Optional.empty();
    }
    return spec.getSelector().getMatchExpressions().stream()
        .filter(it -> Labels.POD_NAME.equals(it.getKey()) && IN.equals(it.getOperator()))
        .findFirst()
        .map(it -> new TreeSet<>(it.getValues()))
        .map(pods -> new DisruptionBudget(pods, pods.size() - spec.getMinAvailable().getIntVal()));
  }

  public int minAvailable() {
    return Math.max(0, pods.size() - maxUnavailable);
  }

  /** Returns a budget that allows only evictions that both budgets allow. */
  public DisruptionBudget and(DisruptionBudget other) {
    var both = new TreeSet<>(pods);
    both.addAll(other.pods);
    return new DisruptionBudget(both, Math.min(maxUnavailable, other.maxUnavailable));
  }

  PodDisruptionBudgetSpec spec(Names names) {
    return new PodDisruptionBudgetSpecBuilder()
        .withMinAvailable(new IntOrString(minAvailable()))
        .withNewSelector()
        .withMatchLabels(Labels.selector(names.cluster()))
        .addNewMatchExpression()
        .withKey(Labels.POD_NAME)
        .withOperator(IN)
        .withValues(List.copyOf(pods))
        .endMatchExpression()
        .endSelector()
        .build();
  }
}
