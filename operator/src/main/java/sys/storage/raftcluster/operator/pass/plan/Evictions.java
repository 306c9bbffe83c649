package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;

/**
 * Keeps the disruption budget in line with what Raft knows. Kubernetes counts ready pods, and the
 * pod of a dead Kubernetes node stays ready for almost a minute. The leader notices the silence
 * within an election timeout.
 *
 * <p>Only voters count, so a learner or a read replica can always be evicted. Without a quorum no
 * voter can, because the next majority may need it. The budget keeps its last value while the
 * operator is down or the cluster is paused.
 */
final class Evictions {
  private Evictions() {}

  /**
   * Tightens the budget if it allows too much. Never relaxes the budget, because a membership
   * change may have tightened it in advance.
   */
  static Optional<Action> restrict(DesiredState desired, Observation seen, Instant now) {
    return switch (seen.leader()) {
      case LookupResult.Value<NodeStatus>(NodeStatus leader) ->
          restrictFor(
              new Situation(desired, seen, leader, now), leader.configuration().configuration());
      case LookupResult.Unreachable<NodeStatus> _ ->
          seen.workload()
              .budget()
              .filter(budget -> countsSilentPod(seen, budget))
              .flatMap(budget -> write(seen, new DisruptionBudget(budget.pods(), 0)));
    };
  }

  /** Tightens the budget, so that it also protects the majorities of the given configuration. */
  static Optional<Action> restrictFor(Situation situation, Configuration configuration) {
    return situation
        .seen()
        .workload()
        .budget()
        .flatMap(budget -> write(situation.seen(), budget.and(wanted(situation, configuration))));
  }

  /** Allows all evictions that the committed configuration can tolerate. */
  static Optional<Action> adjust(Situation situation) {
    return write(situation.seen(), wanted(situation, situation.configuration()));
  }

  private static Optional<Action> write(Observation seen, DisruptionBudget wanted) {
    return seen.workload()
        .budget()
        .filter(current -> !current.equals(wanted))
        .map(_ -> new Action.LimitDisruption(wanted));
  }

  private static DisruptionBudget wanted(Situation situation, Configuration configuration) {
    return new DisruptionBudget(
        configuration.members().stream()
            .filter(configuration::isVoter)
            .map(MemberId::name)
            .collect(Collectors.toCollection(TreeSet::new)),
        QuorumArithmetic.maxUnavailable(configuration, unnoticed(situation)));
  }

  /**
   * The voters that Kubernetes counts as available, but that are silent or about to lose their
   * disk.
   */
  private static Set<MemberId> unnoticed(Situation situation) {
    Observation seen = situation.seen();
    Set<MemberId> live = situation.live();
    return situation.configuration().members().stream()
        .filter(situation.configuration()::isVoter)
        .filter(voter ->
            seen.podOf(voter)
                .filter(Evictions::countsAsAvailable)
                .filter(pod -> !live.contains(voter) || MemberPodLifecycle.endsItsDisk(seen, pod))
                .isPresent())
        .collect(Collectors.toSet());
  }

  private static boolean countsSilentPod(Observation seen, DisruptionBudget budget) {
    return seen.pods().values().stream()
        .filter(pod -> budget.pods().contains(pod.name()))
        .anyMatch(pod -> countsAsAvailable(pod) && seen.node(pod.ordinal()).isEmpty());
  }

  private static boolean countsAsAvailable(ObservedPod pod) {
    return pod.ready() && !pod.terminating();
  }
}
