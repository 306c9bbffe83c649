package sys.storage.raftcluster.operator.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.observe.ObservedPod;
import sys.storage.raftcluster.operator.observe.Readiness;

/** Cleans up surplus and outdated objects, without changing the membership. */
final class Housekeeping {

  private Housekeeping() {}

  static Optional<Action> next(Situation situation) {
    return shrink(situation)
        .or(() -> deleteSurplusClaim(situation))
        .or(() -> allowDisruption(situation))
        .or(() -> restartOrGrow(situation));
  }

  /**
   * Restarts an outdated pod. If no restart is due or the restart has to wait, expands a claim that
   * is too small.
   */
  private static Optional<Action> restartOrGrow(Situation situation) {
    Optional<Action> restart = restartOutdated(situation);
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
            MemberPods.inUse(situation.desired(), situation.configuration()));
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
                MemberPods.inUse(situation.desired(), situation.configuration())),
            situation.seen().workload().replicas().orElse(Integer.MAX_VALUE));
    return situation.seen().claims().tailMap(used).values().stream()
        .filter(claim -> !claim.terminating() && !claim.inherited())
        .filter(claim -> !situation.seen().pods().containsKey(claim.ordinal()))
        .findFirst()
        .map(
            claim ->
                new Action.DeleteClaim(
                    claim.name(), claim.uid(), "its member was removed and its pod is gone"));
  }

  private static Optional<Action> allowDisruption(Situation situation) {
    int allowed = QuorumArithmetic.maxUnavailable(situation.configuration());
    return situation
        .seen()
        .workload()
        .maxUnavailable()
        .filter(current -> current != allowed)
        .map(_ -> new Action.LimitDisruption(allowed));
  }

  /**
   * Restarts outdated pods one at a time: unready pods and non-voters first, then followers, then
   * the leader. The leader transfers leadership before its restart.
   */
  private static Optional<Action> restartOutdated(Situation situation) {
    Configuration configuration = situation.configuration();
    return situation.seen().pods().values().stream()
        .filter(pod -> pod.outdated() && !pod.terminating())
        .filter(pod -> !MemberPods.endsItsDisk(situation.seen(), pod))
        .min(Comparator.comparingInt(pod -> rank(situation, pod)))
        .map(
            pod -> {
              Optional<MemberId> member = member(configuration, pod);
              var sound = situation.sound();
              boolean allowed =
                  member
                      .map(id -> QuorumArithmetic.mayRestart(configuration, sound, id))
                      .orElse(true);
              if (!allowed || anotherIsOnItsWay(situation, pod)) {
                List<String> missing = notServing(situation, pod);
                return Action.Hold.asBefore(
                    Reason.RESTART_DEFERRED,
                    "%s is outdated; it restarts when all other members are healthy%s"
                        .formatted(
                            pod.name(),
                            missing.isEmpty()
                                ? ""
                                : " and these pods are ready: " + String.join(", ", missing)));
              }
              return handOver(situation, member)
                  .orElseGet(
                      () ->
                          MemberPods.restart(
                              situation.seen(), pod, "the StatefulSet has a newer template"));
            });
  }

  private static Optional<Action> handOver(Situation situation, Optional<MemberId> member) {
    return member
        .filter(id -> id.equals(situation.leader().member().id()))
        .flatMap(_ -> situation.heir(situation.configuration().voters()))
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
