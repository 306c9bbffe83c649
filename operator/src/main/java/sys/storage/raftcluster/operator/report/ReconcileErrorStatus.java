package sys.storage.raftcluster.operator.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.reason.HealthReason;

/** Builds the status after a pass failed with an exception. Only Degraded is updated. */
public final class ReconcileErrorStatus {

  private ReconcileErrorStatus() {}

  public static RaftClusterStatus of(
      RaftClusterStatus before, RuntimeException failure, Instant now) {
    String message = text(failure);
    List<Condition> conditions =
        before.conditions().stream()
            .map(
                old ->
                    old.getType().equals(Conditions.DEGRADED) ? degraded(old, message, now) : old)
            .toList();
    boolean known = conditions.stream().anyMatch(it -> it.getType().equals(Conditions.DEGRADED));
    return before.withConditions(known ? conditions : List.of(degraded(first(), message, now)));
  }

  private static Condition first() {
    return new ConditionBuilder()
        .withType(Conditions.DEGRADED)
        .withStatus("False")
        .withObservedGeneration(0L)
        .build();
  }

  private static Condition degraded(Condition old, String message, Instant now) {
    String since =
        "True".equals(old.getStatus())
            ? old.getLastTransitionTime()
            : now.truncatedTo(ChronoUnit.SECONDS).toString();
    return new ConditionBuilder(old)
        .withStatus("True")
        .withLastTransitionTime(since)
        .withReason(HealthReason.OPERATOR_FAILS.text())
        .withMessage(message)
        .build();
  }

  private static String text(RuntimeException failure) {
    if (failure instanceof KubernetesClientException refusal && refusal.getStatus() != null) {
      return "the operator cannot continue because the API server returned an error: "
          + refusal.getStatus().getMessage();
    }
    return "the operator cannot continue: %s: %s; see the operator's log for details"
        .formatted(failure.getClass().getSimpleName(), failure.getMessage());
  }
}
