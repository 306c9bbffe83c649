package sys.storage.raftcluster.operator.pass.report;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import sys.storage.raftcluster.api.RaftClusterStatus;
import sys.storage.raftcluster.operator.pass.reason.HealthReason;
import sys.storage.raftcluster.operator.process.watch.Unreadable;

/** Builds the status after a pass failed with an exception. */
public final class ReconcileErrorStatus {

  /**
   * How long errors may last before the resource counts as stalled. The API server or a webhook may
   * be restarting.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private ReconcileErrorStatus() {}

  public static RaftClusterStatus of(
      RaftClusterStatus before, long generation, RuntimeException failure, Instant now) {
    String message = text(failure);
    List<Condition> conditions =
        before.conditions().stream()
            .map(old ->
                old.getType().equals(Conditions.DEGRADED) ? degraded(old, message, now) : old)
            .toList();
    boolean known = conditions.stream().anyMatch(it -> it.getType().equals(Conditions.DEGRADED));
    RaftClusterStatus after =
        before.withConditions(
            new WaitConditions(before.conditions(), generation, now)
                .addTo(
                    known ? conditions : List.of(degraded(first(), message, now)),
                    new SpecState.Blocked(
                        HealthReason.OPERATOR_FAILS,
                        message,
                        failure instanceof Unreadable ? Duration.ZERO : PATIENCE,
                        false)));
    // Tools read Stalled only in a status of the current generation.
    return Conditions.find(after, WaitConditions.STALLED)
        .filter(stalled -> stalled.getStatus().equals("True"))
        .map(_ -> after.withObservedGeneration(generation))
        .orElse(after);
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
    if (failure instanceof Unreadable) {
      return "the operator cannot continue because " + failure.getMessage();
    }
    if (failure instanceof KubernetesClientException refusal && refusal.getStatus() != null) {
      return "the operator cannot continue because the API server returned an error: "
          + refusal.getStatus().getMessage();
    }
    return "the operator cannot continue: %s: %s; see the operator's log for details"
        .formatted(failure.getClass().getSimpleName(), failure.getMessage());
  }
}
