package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/**
 * The rules that get the cluster a leader and a single set of voters, or hibernate it.
 *
 * <ol>
 *   <li>The cluster is not bootstrapped: {@link ClusterCreation}.
 *   <li>The spec asks for no replicas: stop the pods once the configuration is not joint ({@link
 *       Hibernation}).
 *   <li>There is no leader: wait. The exceptions are {@link UnsafeVoterListChange} and a requested
 *       {@link QuorumLossRecovery}, which also applies to copied disks.
 *   <li>The leader's cluster ID is not the recorded one: record it, or wait if the data is foreign.
 *   <li>A recovery has left members behind: keep clients away from them ({@link FormerMembers}).
 *   <li>The configuration is joint: finish the change ({@link MembershipChange#finish}).
 *   <li>Authentication is off, or root may lack its password: {@link Authentication}.
 * </ol>
 */
final class QuorumRules {

  private QuorumRules() {}

  static Optional<Action> startOrStop(DesiredState desired, Observation seen) {
    return ClusterCreation.plan(desired, seen).or(() -> Hibernation.plan(desired, seen));
  }

  static Action leaderless(DesiredState desired, Observation seen, Instant now, String why) {
    return UnsafeVoterListChange.goOnWithoutLeader(desired, seen, now)
        .or(() -> QuorumLossRecovery.leaderless(desired, seen))
        .or(() -> CopiedVolumes.hold(desired, seen))
        .orElseGet(() -> Action.Hold.asBefore(HoldReason.NO_LEADER, why));
  }

  static Optional<Action> led(Situation situation) {
    return identity(situation)
        .or(() -> QuorumLossRecovery.overtaken(situation))
        .or(() -> FormerMembers.next(situation))
        .or(() -> MembershipChange.finish(situation))
        .or(() -> Hibernation.plan(situation))
        .or(() -> Authentication.next(situation));
  }

  private static boolean isOneCluster(Situation situation) {
    return situation
        .seen()
        .answering()
        .flatMap(node -> node.clusterId().stream())
        .allMatch(situation.clusterId()::equals);
  }

  private static Optional<Action> identity(Situation situation) {
    var recorded = situation.seen().recorded().clusterId();
    if (recorded.isEmpty()) {
      return Optional.of(new Action.RecordClusterId(Optional.of(situation.clusterId())));
    }
    if (recorded.get().equals(situation.clusterId())) {
      return Optional.empty();
    }
    if (!situation.seen().recorded().bootstrapped() && isOneCluster(situation)) {
      // This RaftCluster has not bootstrapped a cluster, so the running one comes from the claims
      // of a former RaftCluster. Adopt that cluster.
      return Optional.of(new Action.RecordClusterId(Optional.of(situation.clusterId())));
    }
    return Optional.of(
        Action.Hold.asBefore(
            HoldReason.FOREIGN_DATA,
            ("the members belong to Raft cluster %s, but this RaftCluster has cluster ID %s:"
                    + " delete the claims of the other cluster")
                .formatted(situation.clusterId(), recorded.get())));
  }
}
