package sys.storage.raftcluster.operator.report;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.plan.Hibernation;
import sys.storage.raftcluster.operator.plan.QuorumArithmetic;
import sys.storage.raftcluster.operator.plan.Situation;

/** The state of a cluster in one word. */
final class Phases {

  private Phases() {}

  static Phase of(ReportInputs it) {
    if (Hibernation.hasBegun(it.desired(), it.seen())) {
      return it.seen().recorded().bootstrapped() ? Phase.HIBERNATED : Phase.PENDING;
    }
    Optional<Situation> situation = it.situation();
    if (PlannedRestart.of(it).isPresent() && HealthDiagnosis.impairment(it).isEmpty()) {
      return Phase.RECONFIGURING;
    }
    if (situation.isEmpty()) {
      return leaderless(it);
    }
    if (HealthDiagnosis.impairment(it).isPresent()) {
      return Phase.DEGRADED;
    }
    Configuration configuration = situation.get().configuration();
    return it.step() != ReconfigStep.NONE
            || configuration.isJoint()
            || !it.wantedVote(configuration)
        ? Phase.RECONFIGURING
        : Phase.READY;
  }

  private static Phase leaderless(ReportInputs it) {
    if (!it.seen().recorded().bootstrapped()) {
      return Phase.PENDING;
    }
    if (isWakingUp(it)) {
      return Phase.HIBERNATED;
    }
    return majorityAnswers(it) ? Phase.DEGRADED : Phase.QUORUM_LOST;
  }

  /**
   * Whether the cluster is waking from hibernation. During that time, it is normal that members do
   * not answer yet or have no leader.
   */
  private static boolean isWakingUp(ReportInputs it) {
    int replicas = it.seen().workload().replicas().orElse(0);
    boolean starting =
        (replicas == 0 && !it.seen().claims().isEmpty())
            || IntStream.range(0, replicas).anyMatch(ordinal -> it.seen().node(ordinal).isEmpty());
    return it.before().phase() == Phase.HIBERNATED
        && it.seen().pods().values().stream().allMatch(pod -> pod.problem().isEmpty())
        && (starting || majorityAnswers(it));
  }

  /**
   * Whether a majority of the voters answers. If so, the lack of a leader is probably just a brief
   * election. If not, the majority is lost and a user may have to intervene.
   */
  static boolean majorityAnswers(ReportInputs it) {
    var alive = it.seen().active().map(node -> node.member().id()).collect(Collectors.toSet());
    return it.seen()
        .latest()
        .map(node -> node.configuration().configuration())
        .map(
            latest ->
                QuorumArithmetic.holds(latest.voters(), alive)
                    && (!latest.isJoint() || QuorumArithmetic.holds(latest.outgoing(), alive)))
        .orElse(false);
  }
}
