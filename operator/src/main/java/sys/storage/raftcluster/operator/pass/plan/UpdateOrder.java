package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Optional;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/**
 * Orders a rolling update and a change of size that are due together. With one or two voters, each
 * restart ends the quorum, so the restarts happen while the cluster has its larger size.
 */
final class UpdateOrder {

  private UpdateOrder() {}

  /**
   * Whether the pod's restart waits for new voters. A voter that is not healthy does not wait,
   * because the new template may be what lets the cluster grow.
   */
  static boolean growsFirst(Situation situation, ObservedPod pod) {
    return situation.configuration().voters().size() <= QuorumArithmetic.FEW
        && situation.desired().replicas() > QuorumArithmetic.FEW
        && Situation.named(situation.caughtUp(), pod.name()).isPresent();
  }

  /** Whether the pod needs no restart, because it stays only until the others are updated. */
  static boolean leavesAfterUpdate(Situation situation, ObservedPod pod) {
    return !stays(situation, pod) && updateFirst(situation).isPresent();
  }

  /**
   * Delays a scale-in to one or two voters until those serve with the new template. If a leaving
   * voter is unhealthy, the scale-in goes first, because that voter would block every restart.
   */
  static Optional<Action> updateFirst(Situation situation) {
    var voters = situation.configuration().voters();
    int wanted = situation.desired().replicas();
    if (voters.size() <= QuorumArithmetic.FEW
        || wanted > QuorumArithmetic.FEW
        || situation.changeUnderWay()) {
      return Optional.empty();
    }
    List<ObservedPod> pods =
        voters.stream().flatMap(voter -> situation.seen().podOf(voter).stream()).toList();
    List<ObservedPod> steady =
        pods.stream()
            .filter(it -> it.readiness() == Readiness.STEADY && !it.terminating())
            .toList();
    long leaving = steady.stream().filter(pod -> !stays(situation, pod)).count();
    long updated =
        steady.stream()
            .filter(pod -> stays(situation, pod) && !pod.outdated())
            .filter(pod -> Situation.named(situation.live(), pod.name()).isPresent())
            .count();
    boolean due =
        situation.seen().workload().rollout().templatePending()
            || (updated < wanted && pods.stream().anyMatch(ObservedPod::outdated));
    return due && leaving == voters.size() - wanted
        ? Optional.of(
            Action.Hold.atRest(
                HoldReason.WAITING_FOR_PODS,
                "the cluster shrinks as soon as the remaining members serve with the current pod"
                    + " template, because a later restart would end its quorum"))
        : Optional.empty();
  }

  private static boolean stays(Situation situation, ObservedPod pod) {
    return pod.ordinal() < situation.desired().replicas();
  }
}
