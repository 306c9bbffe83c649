package sys.storage.raftcluster.operator.pass.plan;

import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;

/**
 * Keeps the volumes that a forced recovery has left behind. They may hold the only copies of
 * acknowledged writes. The {@link Planner} passes each action through this check, so no rule can
 * forget it.
 */
final class LastCopyGuard {

  private LastCopyGuard() {}

  /** Returns the action, or in place of the deletion of such a volume, a step that keeps it. */
  static Action check(Situation situation, Action action) {
    if (!(action instanceof Action.DeleteClaim(String _, String uid, String why))) {
      return action;
    }
    return FormerMembers.claims(situation)
        .filter(claim -> claim.uid().equals(uid) && hasVolume(claim))
        .findFirst()
        .map(claim ->
            ClaimMaintenance.release(situation, claim, why).orElseGet(() -> ask(situation, claim)))
        .orElse(action);
  }

  private static boolean hasVolume(ObservedClaim claim) {
    return claim.bound() && !claim.lost();
  }

  private static Action ask(Situation situation, ObservedClaim claim) {
    return Action.Hold.asBefore(
        HoldReason.FOREIGN_DATA,
        "%sclaim %s may hold writes that the recovery has lost, and the operator may not read its PersistentVolume, so it cannot keep it: set that volume's reclaim policy to Retain if you need it, and delete the claim"
            .formatted(
                QuorumLossRecovery.loss(situation).map(it -> it + ". The ").orElse(""),
                claim.name()));
  }
}
