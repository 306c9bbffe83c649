package sys.storage.raftcluster.operator.pass.report;

import java.util.Optional;
import java.util.stream.IntStream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raftcluster.api.Phase;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.operator.pass.plan.Hibernation;
import sys.storage.raftcluster.operator.pass.plan.Situation;

/** The state of a cluster in one word. */
final class Phases {

  private Phases() {}

  static Phase of(ReportInputs it) {
    if (Outage.of(it).filter(outage -> !outage.excused()).isPresent()) {
      return Outage.majorityAnswers(it) ? Phase.DEGRADED : Phase.QUORUM_LOST;
    }
    if (Hibernation.hasBegun(it.desired(), it.seen())) {
      return it.seen().recorded().bootstrapped() ? Phase.HIBERNATED : Phase.PENDING;
    }
    Optional<Situation> situation = it.situation();
    if (isRestarting(it)) {
      return Phase.RECONFIGURING;
    }
    if (situation.isEmpty()) {
      return it.seen().recorded().bootstrapped() ? Phase.HIBERNATED : Phase.PENDING;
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

  static boolean isRestarting(ReportInputs it) {
    return PlannedRestart.of(it).isPresent() && HealthDiagnosis.impairment(it).isEmpty();
  }

  /**
   * Whether the cluster is waking from hibernation. During that time, it is normal that members do
   * not answer yet or have no leader.
   */
  static boolean isWakingUp(ReportInputs it) {
    int replicas = it.seen().workload().replicas().orElse(0);
    boolean starting =
        (replicas == 0 && !it.seen().claims().isEmpty())
            || IntStream.range(0, replicas).anyMatch(ordinal -> it.seen().node(ordinal).isEmpty());
    return it.before().phase() == Phase.HIBERNATED
        && it.seen().pods().values().stream().allMatch(pod -> pod.problem().isEmpty())
        && (starting || Outage.majorityAnswers(it));
  }
}
