package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import java.util.OptionalInt;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;

/** Determines how deleting a pod affects its member's disk, and how many pods the members need. */
final class MemberPodLifecycle {

  private MemberPodLifecycle() {}

  /**
   * Returns how many replicas the StatefulSet needs so that every member has a pod: the highest
   * ordinal in the configuration, plus one.
   */
  static int inUse(DesiredState desired, Configuration configuration) {
    return configuration.members().stream()
        .map(member -> desired.names().ordinal(member.name()))
        .filter(OptionalInt::isPresent)
        .mapToInt(ordinal -> ordinal.getAsInt() + 1)
        .max()
        .orElse(0);
  }

  /**
   * Whether deleting the pod would destroy a voter's disk. That is the case when the claim is
   * terminating, because Kubernetes removes such a claim as soon as its pod is gone. {@link
   * MemberReplacement} then deletes the pod only if the other voters still form a majority.
   *
   * <p>Without a leader, every pod may be a voter's. The members that answer may have an outdated
   * configuration, for example if the only one that answers was removed.
   */
  static boolean endsItsDisk(Observation seen, ObservedPod pod) {
    ObservedClaim claim = seen.claims().get(pod.ordinal());
    return claim != null
        && claim.terminating()
        && !isSuccessors(seen, pod)
        && seen.leader()
            .asOptional()
            .map(status -> status.configuration().configuration())
            .map(configuration ->
                configuration.members().stream()
                    .anyMatch(member ->
                        configuration.isVoter(member) && member.name().equals(pod.name())))
            .orElseGet(() -> seen.recorded().bootstrapped() || seen.latest().isPresent());
  }

  /**
   * Whether the pod's disk belongs to a learner, which may be replacing a voter of the same name.
   * Only the leader's configuration counts. Another node's configuration may be outdated, and show
   * a learner that is a voter by now.
   */
  private static boolean isSuccessors(Observation seen, ObservedPod pod) {
    return seen.leader()
        .asOptional()
        .map(leader -> leader.configuration().configuration().learners())
        .flatMap(learners -> Situation.named(learners, pod.name()))
        .isPresent();
  }

  /**
   * Whether pod and claim are both terminating. The member may still answer, but cannot be kept.
   */
  static boolean isLosingItsDisk(Observation seen, MemberId member) {
    return seen.podOf(member)
        .filter(ObservedPod::terminating)
        .map(pod -> seen.claims().get(pod.ordinal()))
        .filter(ObservedClaim::terminating)
        .isPresent();
  }

  /** Deletes the pod. The next pod reuses the disk, unless the claim is already being deleted. */
  static Action restart(Observation seen, ObservedPod pod, String why) {
    Optional<String> claim =
        Optional.ofNullable(seen.claims().get(pod.ordinal()))
            .filter(found -> !found.terminating())
            .map(ObservedClaim::name);
    return new Action.DeletePod(pod.name(), pod.uid(), claim, why);
  }

  /** Deletes the pod, and allows its disk to be deleted with it. */
  static Action deletePod(ObservedPod pod, String why) {
    return new Action.DeletePod(pod.name(), pod.uid(), Optional.empty(), why);
  }
}
