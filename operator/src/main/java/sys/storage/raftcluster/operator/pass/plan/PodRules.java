package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;

/**
 * The rules that give each member a pod that can start. None needs a leader.
 *
 * <ol>
 *   <li>A pod has lost its selector label: restore the label.
 *   <li>A claim does not belong to the resource, waits for a volume of another storage class, or is
 *       too small: {@link ClaimMaintenance}.
 *   <li>A member has no pod: bring the pod back ({@link MissingPods}).
 *   <li>A pod has not become ready and has an outdated template: replace it.
 *   <li>An outdated pod was restored from another namespace: replace it ({@link CopiedVolumes}).
 * </ol>
 */
final class PodRules {

  private PodRules() {}

  static Optional<Action> next(DesiredState desired, Observation seen, Instant now) {
    return unlabelledPods(seen)
        .or(() -> ClaimMaintenance.next(desired, seen))
        .or(() -> MissingPods.restore(desired, seen))
        .or(() -> replaceBrokenPod(desired, seen, now))
        .or(() -> CopiedVolumes.renewPods(seen));
  }

  /** Restores the selector label of a pod that its StatefulSet has disowned. */
  private static Optional<Action> unlabelledPods(Observation seen) {
    return label(
        seen,
        name ->
            seen.pods().values().stream().noneMatch(pod -> pod.name().equals(name))
                && seen.readReplicas().stream().noneMatch(it -> it.pod().name().equals(name)));
  }

  /**
   * Gives a pod the labels of the spec instead of waiting. That needs no leader, because a network
   * policy may require the labels. It delays no other action, because the patch may be refused.
   * Only the serving label also precedes the actions that {@link #yieldsToServingLabel} names.
   */
  static Action labelWhileIdle(Observation seen, Action planned) {
    if (planned instanceof Action.Hold || planned instanceof Action.Settled) {
      return servingLabel(seen).or(() -> label(seen, _ -> true)).orElse(planned);
    }
    return yieldsToServingLabel(seen, planned) ? servingLabel(seen).orElse(planned) : planned;
  }

  /**
   * Whether the serving label is set before the planned action. A refused growth is retried
   * forever, and a rolling update could stop the last labelled pod.
   */
  private static boolean yieldsToServingLabel(Observation seen, Action planned) {
    return (planned instanceof Action.GrowClaim && seen.recorded().growthRefused())
        || (planned instanceof Action.DeletePod deletion
            && seen.pods().values().stream()
                .anyMatch(
                    pod -> pod.uid().equals(deletion.uid()) && pod.ready() && pod.outdated()));
  }

  static Optional<Action> servingLabel(Observation seen) {
    return label(seen, seen.workload().rollout().misrouted()::contains);
  }

  private static Optional<Action> label(Observation seen, Predicate<String> which) {
    return seen.workload().unlabelled().entrySet().stream()
        .filter(pod -> which.test(pod.getKey()))
        .min(Map.Entry.comparingByKey())
        .map(pod -> new Action.LabelPod(pod.getKey(), pod.getValue()));
  }

  /**
   * Replaces a broken pod that a newer template may fix, even without a leader. The rolling update
   * needs a leader, so without this rule a wrong image or memory unit could never be corrected.
   *
   * <p>A pod that is still starting or has been ready before is normally left to the rolling
   * update, because the next majority may need its member. So is a pod that the current majority
   * needs.
   */
  private static Optional<Action> replaceBrokenPod(
      DesiredState desired, Observation seen, Instant now) {
    return seen.pods().values().stream()
        .filter(pod -> pod.outdated() && !pod.terminating())
        .filter(pod -> isBroken(seen, pod) && !MajorityGuard.needs(desired, seen, now, pod))
        .filter(pod -> !MemberPodLifecycle.endsItsDisk(seen, pod))
        .findFirst()
        .map(pod ->
            MemberPodLifecycle.restart(
                seen,
                pod,
                "it has not become ready, and the pod template has changed since it was"
                    + " created"));
  }

  private static boolean isBroken(Observation seen, ObservedPod pod) {
    boolean answers = seen.node(pod.ordinal()).isPresent();
    return switch (pod.readiness()) {
      case DOWN -> !answers;
      case STARTING -> !answers && !seen.recorded().bootstrapped();
      // Without a leader, replace the pod even if it answers: its template may keep the members
      // from reaching each other, and the rolling update runs only while there is a leader.
      case OVERDUE -> !answers || seen.leader().asOptional().isEmpty();
      case LOST, READY, STEADY -> false;
    };
  }
}
