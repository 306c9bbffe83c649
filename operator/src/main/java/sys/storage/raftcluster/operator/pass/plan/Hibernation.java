package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/**
 * Handles {@code replicas: 0}: the pods are stopped, and the claims and the Raft configuration are
 * kept. Hibernation is not a membership change, so it needs no majority. A joint configuration is
 * completed first, while there is still a leader. To resume, {@link MissingPods} starts a pod for
 * each member's disk. Any other change then proceeds as usual.
 */
public final class Hibernation {

  private Hibernation() {}

  /**
   * Whether the StatefulSet has been scaled to zero for hibernation. Pods may still be stopping.
   */
  public static boolean hasBegun(DesiredState desired, Observation seen) {
    return desired.replicas() == 0
        && seen.workload().replicas().filter(replicas -> replicas == 0).isPresent();
  }

  /**
   * Returns the next hibernation step that needs no leader. Returns empty if no hibernation is
   * requested, or if there is a leader, which must first finish any membership change.
   */
  static Optional<Action> plan(DesiredState desired, Observation seen) {
    if (hasBegun(desired, seen)) {
      return StorageMove.whileHibernated(desired, seen).or(() -> Optional.of(sleep(seen)));
    }
    return desired.replicas() > 0 || seen.leader().asOptional().isPresent()
        ? Optional.empty()
        : Optional.of(
            isJoint(seen)
                ? Action.Hold.asBefore(
                    HoldReason.NO_LEADER,
                    "a membership change is in progress: the cluster hibernates after a leader"
                        + " completes it")
                : stop(seen));
  }

  /** The hibernation step once the leader has no change left to finish. */
  static Optional<Action> plan(Situation situation) {
    return situation.desired().replicas() == 0
        ? EtcdMove.beforeHibernation(situation.seen()).or(() -> Optional.of(stop(situation.seen())))
        : Optional.empty();
  }

  /**
   * Stops all pods, unless a voter's claim is being deleted. Kubernetes removes such a claim as
   * soon as its pod is gone, so stopping the pod would destroy the voter's disk.
   */
  private static Action stop(Observation seen) {
    return seen.pods().values().stream()
        .filter(pod -> MemberPodLifecycle.endsItsDisk(seen, pod))
        .findFirst()
        .<Action>map(pod ->
            Action.Hold.atRest(
                HoldReason.HIBERNATION_REFUSED,
                ("the claim of %s was deleted, so stopping its pod would delete its volume:"
                        + " set spec.replicas back so that the operator replaces the member"
                        + " first")
                    .formatted(pod.name())))
        .orElseGet(() -> new Action.Scale(seen.workload().replicas().orElse(0), 0));
  }

  private static Action sleep(Observation seen) {
    return seen.pods().isEmpty()
        ? Action.Hold.atRest(
            HoldReason.HIBERNATED,
            "spec.replicas is 0: volumes and membership are kept; raise spec.replicas to resume"
                + " the cluster")
        : Action.Hold.atRest(
            HoldReason.WAITING_FOR_PODS, "the cluster hibernates as soon as its pods have stopped");
  }

  /** Whether the latest configuration that any node reports is a joint configuration. */
  static boolean isJoint(Observation seen) {
    return seen.latest().filter(node -> node.configuration().configuration().isJoint()).isPresent();
  }
}
