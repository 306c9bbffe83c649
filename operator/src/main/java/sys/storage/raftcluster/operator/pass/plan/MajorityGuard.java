package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;

/**
 * Holds back every action that would take the majority's last pod or disk. The {@link Planner}
 * passes each action through this check, so no rule can forget it. A rule may demand more.
 *
 * <p>These are the only exceptions:
 *
 * <ul>
 *   <li>Hibernation stops all voters on purpose, and keeps their disks.
 *   <li>One or two voters may restart, because they could otherwise never be updated.
 *   <li>A voter that the leader does not hear may restart, because the majority does not include
 *       it.
 *   <li>Without a leader, a pod that has never served may restart, because that may bring a leader
 *       back. A claim may go only if it has no volume.
 *   <li>A cluster that has not been bootstrapped has no majority yet.
 * </ul>
 *
 * A recovery needs no exception, because it deletes only the disks of the former cluster.
 */
final class MajorityGuard {

  /** What an action takes away: the pods of these ordinals, and perhaps their disks. */
  private record Loss(List<Integer> ordinals, boolean disks) {}

  private MajorityGuard() {}

  /** Returns the action, or a wait that says why the majority cannot spare its target. */
  static Action check(DesiredState desired, Observation seen, Instant now, Action action) {
    Loss loss = lossOf(desired, seen, action);
    if (loss.ordinals().isEmpty() || !isNeeded(desired, seen, now, loss)) {
      return action;
    }
    return Action.Hold.asBefore(
        loss.disks() ? HoldReason.REPLACEMENT_DEFERRED : HoldReason.RESTART_DEFERRED,
        "the majority needs %s: the operator goes on when enough other voters answer it and follow the leader"
            .formatted(
                loss.ordinals().stream()
                    .map(desired.names()::pod)
                    .collect(Collectors.joining(", "))));
  }

  /** Lets a rule pass over a pod whose restart the guard would hold back. */
  static boolean needs(DesiredState desired, Observation seen, Instant now, ObservedPod pod) {
    return isNeeded(desired, seen, now, ofPod(seen, pod.uid()));
  }

  /** The switch has no default, so that the author of a new action must decide. */
  private static Loss lossOf(DesiredState desired, Observation seen, Action action) {
    return switch (action) {
      case Action.DeletePod it -> ofPod(seen, it.uid());
      case Action.ForceDeletePod it -> ofPod(seen, it.uid());
      case Action.DeleteClaim it -> ofClaim(seen, it.claim());
      case Action.ReleaseVolume it -> ofClaim(seen, it.claim());
      case Action.Scale(int from, int to) ->
          new Loss(
              desired.replicas() == 0 ? List.of() : IntStream.range(to, from).boxed().toList(),
              false);
      case Action.Settled _,
          Action.Hold _,
          Action.RecordClusterId _,
          Action.Apply _,
          Action.KeepCertificates _,
          Action.ProbeVolume _,
          Action.DeleteProbe _,
          Action.LimitDisruption _,
          Action.Annotate _,
          Action.GrowClaim _,
          Action.OwnClaim _,
          Action.LabelPod _,
          Action.Bootstrap _,
          Action.Restore _,
          Action.ForceNewCluster _,
          Action.Fence _,
          Action.AddLearner _,
          Action.AddReadReplica _,
          Action.SetRootPassword _,
          Action.RemoveLearner _,
          Action.CatchUp _,
          Action.TransferLeader _,
          Action.EnterJoint _,
          Action.CommitNew _,
          Action.LeaveJoint _,
          Action.UnsafePeers _,
          Action.UnsafeConfiguration _,
          Action.StandbyCall _ ->
          new Loss(List.of(), false);
    };
  }

  private static Loss ofPod(Observation seen, String uid) {
    List<ObservedPod> pods =
        seen.pods().values().stream().filter(it -> it.uid().equals(uid)).toList();
    return new Loss(
        pods.stream().map(ObservedPod::ordinal).toList(),
        pods.stream().anyMatch(it -> MemberPodLifecycle.endsItsDisk(seen, it)));
  }

  private static Loss ofClaim(Observation seen, String name) {
    return new Loss(
        seen.claims().values().stream()
            .filter(it -> it.name().equals(name))
            .map(ObservedClaim::ordinal)
            .toList(),
        true);
  }

  private static boolean isNeeded(DesiredState desired, Observation seen, Instant now, Loss loss) {
    return seen.leader()
        .asOptional()
        .map(leader -> endsMajority(new Situation(desired, seen, leader, now), loss))
        .orElseGet(() ->
            seen.recorded().bootstrapped()
                && loss.ordinals().stream().anyMatch(it -> mayVoteNext(seen, it, loss.disks())));
  }

  private static boolean endsMajority(Situation situation, Loss loss) {
    List<String> names = loss.ordinals().stream().map(situation.desired().names()::pod).toList();
    Set<MemberId> live = situation.live();
    Set<MemberId> remaining =
        live.stream()
            .filter(it -> !names.contains(it.name()) && runs(situation.seen(), it))
            .collect(Collectors.toSet());
    return QuorumArithmetic.active(situation.configuration())
        .filter(voters -> loss.disks() || voters.size() > QuorumArithmetic.FEW)
        .filter(voters ->
            voters.stream()
                .anyMatch(it -> names.contains(it.name()) && (loss.disks() || live.contains(it))))
        .anyMatch(voters -> !QuorumArithmetic.holds(voters, remaining));
  }

  /**
   * The leader still counts a voter for a moment after its pod has been deleted, or even recreated.
   * So the voter must also have answered in this pass, from a pod that has found the cluster.
   */
  private static boolean runs(Observation seen, MemberId voter) {
    return seen.podOf(voter)
        .filter(pod -> !pod.terminating())
        .flatMap(
            pod -> seen.node(pod.ordinal()).filter(it -> pod.ready() || it.leader().isPresent()))
        .filter(it -> it.member().id().equals(voter) && it.state().equals(NodeStatus.ACTIVE))
        .isPresent();
  }

  private static boolean mayVoteNext(Observation seen, int ordinal, boolean disk) {
    return disk
        ? Optional.ofNullable(seen.claims().get(ordinal)).filter(ObservedClaim::bound).isPresent()
        : Optional.ofNullable(seen.pods().get(ordinal))
            .filter(pod -> pod.readiness().hasServed() && !CopiedVolumes.wasRestored(seen, pod))
            .isPresent();
  }
}
