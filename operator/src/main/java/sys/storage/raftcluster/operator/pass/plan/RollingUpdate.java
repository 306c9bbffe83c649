package sys.storage.raftcluster.operator.pass.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.Readiness;

/**
 * Restarts outdated pods one at a time: unready pods and non-voters first, then followers, then the
 * leader. The leader transfers leadership before its restart.
 */
final class RollingUpdate {

  private RollingUpdate() {}

  static Optional<Action> next(Situation situation) {
    if (MemoryFit.isOutgrown(situation.seen())) {
      return Optional.empty();
    }
    Configuration configuration = situation.configuration();
    return situation.seen().pods().values().stream()
        .filter(pod -> pod.outdated() && !pod.terminating())
        .filter(pod -> !MemberPodLifecycle.endsItsDisk(situation.seen(), pod))
        .filter(pod -> !UpdateOrder.growsFirst(situation, pod))
        .filter(pod -> !UpdateOrder.leavesAfterUpdate(situation, pod))
        .min(
            Comparator.<ObservedPod>comparingInt(pod -> rank(situation, pod))
                .thenComparing(pod -> isNeeded(situation, pod)))
        .map(pod -> {
          Optional<MemberId> member = member(configuration, pod);
          var caughtUp = situation.caughtUp();
          boolean allowed =
              member
                  .map(id -> QuorumArithmetic.mayRestart(configuration, caughtUp, id))
                  .orElse(true);
          if (!allowed || isNeeded(situation, pod) || anotherIsOnItsWay(situation, pod)) {
            List<String> missing = notServing(situation, pod);
            return Action.Hold.asBefore(
                HoldReason.RESTART_DEFERRED,
                "%s is outdated; it restarts when all other members are healthy%s"
                    .formatted(
                        pod.name(),
                        missing.isEmpty()
                            ? ""
                            : " and these pods are ready: " + String.join(", ", missing)));
          }
          return handOver(situation, member)
              .orElseGet(() ->
                  MemberPodLifecycle.restart(
                      situation.seen(), pod, "the StatefulSet has a newer template"));
        });
  }

  private static boolean isNeeded(Situation situation, ObservedPod pod) {
    return MajorityGuard.needs(situation.desired(), situation.seen(), situation.now(), pod);
  }

  private static Optional<Action> handOver(Situation situation, Optional<MemberId> member) {
    return member
        .filter(id -> id.equals(situation.leader().member().id()))
        .flatMap(_ -> situation.transferTarget(situation.configuration().voters()))
        .map(target -> new Action.TransferLeader(situation.addressee(), target, false, false));
  }

  private static boolean anotherIsOnItsWay(Situation situation, ObservedPod candidate) {
    return !notServing(situation, candidate).isEmpty();
  }

  /**
   * Returns the other voters whose pods are not steadily ready. The candidate's restart must wait
   * for these voters. Returns an empty list if the candidate itself is not ready, because its
   * restart then takes nothing away from clients.
   *
   * <p>The leader's view of the members' health is not enough, for two reasons. The leader may
   * still count a member as healthy although its pod has just restarted. A member may also be
   * active while its pod gets no client traffic, because an injected sidecar is not running.
   *
   * <p>Readiness must be steady, because a container that keeps crashing counts as ready from each
   * start until it exits.
   */
  private static List<String> notServing(Situation situation, ObservedPod candidate) {
    return candidate.ready()
        ? situation.configuration().voters().stream()
            .map(MemberId::name)
            .filter(voter -> !voter.equals(candidate.name()) && !isSteady(situation, voter))
            .toList()
        : List.of();
  }

  private static boolean isSteady(Situation situation, String member) {
    return situation.seen().pods().values().stream()
        .filter(pod -> pod.name().equals(member))
        .anyMatch(pod -> pod.readiness() == Readiness.STEADY && !pod.terminating());
  }

  private static int rank(Situation situation, ObservedPod pod) {
    Optional<MemberId> member = member(situation.configuration(), pod);
    if (member.isEmpty() || !pod.ready()) {
      return 0;
    }
    return member.get().equals(situation.leader().member().id()) ? 2 : 1;
  }

  private static Optional<MemberId> member(Configuration configuration, ObservedPod pod) {
    return Situation.named(configuration.voters(), pod.name());
  }
}
