package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;

/**
 * Removes surplus objects and updates outdated ones, without changing the membership. Restarts are
 * delegated to {@link RollingUpdate}.
 */
final class Housekeeping {

  private Housekeeping() {}

  static Optional<Action> next(Situation situation) {
    return shrink(situation)
        .or(() -> deleteSurplusClaim(situation))
        .or(() -> Evictions.adjust(situation))
        .or(() -> restartOrGrow(situation));
  }

  /**
   * Restarts an outdated pod. If no restart is due or the restart has to wait, expands a claim that
   * is too small.
   */
  private static Optional<Action> restartOrGrow(Situation situation) {
    Optional<Action> restart =
        RollingUpdate.next(situation)
            .map(
                due -> Authentication.beforeRestart(situation).map(Action.class::cast).orElse(due));
    return restart.filter(action -> !(action instanceof Action.Hold)).isPresent()
        ? restart
        : ClaimMaintenance.grow(situation.desired(), situation.seen()).or(() -> restart);
  }

  /** Scales the StatefulSet down, but keeps every pod that the configuration or the spec needs. */
  private static Optional<Action> shrink(Situation situation) {
    int replicas = situation.seen().workload().replicas().orElse(0);
    int needed =
        Math.max(
            situation.desired().replicas(),
            MemberPodLifecycle.inUse(situation.desired(), situation.configuration()));
    return replicas > needed ? Optional.of(new Action.Scale(replicas, needed)) : Optional.empty();
  }

  /**
   * Deletes the claim of an unused ordinal once its pod is gone. A claim that predates the
   * RaftCluster is left alone, because a user kept it on purpose.
   */
  private static Optional<Action> deleteSurplusClaim(Situation situation) {
    if (situation.desired().retainStorage()) {
      return Optional.empty();
    }
    int used =
        Math.max(
            Math.max(
                situation.desired().replicas(),
                MemberPodLifecycle.inUse(situation.desired(), situation.configuration())),
            situation.seen().workload().replicas().orElse(Integer.MAX_VALUE));
    return situation.seen().claims().tailMap(used).values().stream()
        .filter(claim -> !claim.terminating() && !claim.inherited())
        .filter(claim -> !situation.seen().pods().containsKey(claim.ordinal()))
        .findFirst()
        .map(claim ->
            new Action.DeleteClaim(
                claim.name(), claim.uid(), "its member was removed and its pod is gone"));
  }
}
