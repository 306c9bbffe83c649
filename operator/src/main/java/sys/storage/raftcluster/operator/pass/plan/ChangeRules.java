package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;

/**
 * The rules that change the members of a cluster that has a leader and is not joint.
 *
 * <ol>
 *   <li>A member is to be replaced: delete its disk ({@link MemberReplacement}).
 *   <li>Recovery has created a new cluster: delete the former cluster's claims ({@link
 *       QuorumLossRecovery}).
 *   <li>A member has lost its volume or Kubernetes node: {@link Healing#rescue}.
 *   <li>There are too few or too many members: {@link MembershipChange#next}.
 *   <li>There are too few or too many read replicas: {@link ReadReplicas}.
 *   <li>Objects are surplus or outdated: {@link Housekeeping}.
 *   <li>The leader's pod may stop soon: {@link LeaderEvacuation}.
 *   <li>A member's pod is terminating: wait.
 *   <li>The members are not yet ready for TLS, or for plain text: wait.
 *   <li>A standby has no copy of the data yet, or is being promoted: wait.
 *   <li>A volume has another storage class, or is too large: {@link StorageMove}.
 *   <li>Too many voters share a Kubernetes node or zone: {@link Healing#rebalance}.
 *   <li>{@code spec.auth} is not in effect: wait.
 * </ol>
 */
final class ChangeRules {

  private ChangeRules() {}

  /**
   * Returns the first action that is not an {@link Action.Hold}, so that a waiting step does not
   * block the others.
   */
  static Action next(Situation situation) {
    Optional<Action> ordered =
        QuorumLossRecovery.led(situation)
            .or(() -> MemberReplacement.next(situation))
            .or(() -> QuorumLossRecovery.retained(situation));
    if (ordered.filter(ChangeRules::acts).isPresent()) {
      return ordered.get();
    }
    Optional<Action> change = Healing.rescue(situation).or(() -> MembershipChange.next(situation));
    if (change.filter(ChangeRules::acts).isPresent()) {
      return whileCatchingUp(situation, change.get()).orElse(change.get());
    }
    Optional<Action> replicas = ReadReplicas.next(situation);
    if (replicas.isPresent()) {
      return replicas.get();
    }
    Optional<Action> tidying = Housekeeping.next(situation);
    if (tidying.filter(ChangeRules::acts).isPresent()) {
      return tidying.get();
    }
    Optional<Action> evacuation = LeaderEvacuation.next(situation);
    if (evacuation.isPresent()) {
      return evacuation.get();
    }
    Action rest =
        tidying
            .or(() -> change)
            .or(() -> endingPod(situation))
            .or(() -> TlsMaintenance.awaited(situation.seen()))
            .or(() -> StandbyTransition.awaited(situation.desired(), situation.seen()))
            .or(() -> StorageMove.next(situation))
            .or(() -> Healing.rebalance(situation))
            .or(() -> Authentication.awaited(situation))
            .orElseGet(Action.Settled::new);
    return ordered.map(hold -> inPlaceOf(rest, hold)).orElse(rest);
  }

  /**
   * Returns an action that goes ahead of the wait for a learner. A learner may take minutes to
   * catch up, and neither a drain nor clients should wait for that.
   */
  private static Optional<Action> whileCatchingUp(Situation situation, Action change) {
    return change instanceof Action.CatchUp && situation.anyCatchingUp()
        ? Evictions.adjust(situation)
            .or(() -> LeaderEvacuation.next(situation))
            .or(() -> PodRules.servingLabel(situation.seen()))
        : Optional.empty();
  }

  /**
   * Waits while a member's pod terminates. The cluster does not count as settled until Kubernetes
   * has recreated the pod.
   */
  private static Optional<Action> endingPod(Situation situation) {
    return situation.seen().pods().values().stream()
        .filter(ObservedPod::terminating)
        .filter(pod -> Situation.named(situation.configuration().members(), pod.name()).isPresent())
        .findFirst()
        .map(pod ->
            Action.Hold.asBefore(
                HoldReason.WAITING_FOR_PODS,
                "pod %s was deleted and will be recreated as soon as it has terminated"
                    .formatted(pod.name())));
  }

  private static boolean acts(Action action) {
    return !(action instanceof Action.Hold);
  }

  /**
   * Combines two actions, so that the status explains why a recovery or replacement is waiting and
   * still shows the right step of the membership change. The reason and text come from {@code
   * hold}, the waiting request. The step comes from {@code rest}, the action that would apply
   * without that request.
   */
  private static Action inPlaceOf(Action rest, Action hold) {
    return hold instanceof Action.Hold(HoldReason reason, String text, var _)
        ? new Action.Hold(reason, text, rest.step())
        : rest;
  }
}
