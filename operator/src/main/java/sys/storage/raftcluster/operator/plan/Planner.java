package sys.storage.raftcluster.operator.plan;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.observe.LookupResult;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedPod;
import sys.storage.raftcluster.operator.observe.ObservedWorkload;
import sys.storage.raftcluster.operator.workload.DisruptionBudget;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * Chooses the next action. The first rule that applies wins:
 *
 * <ol>
 *   <li>The cluster is paused: wait, but first remove any owner reference that would let Kubernetes
 *       garbage-collect a claim.
 *   <li>Objects of a former resource with this name still exist: wait.
 *   <li>An object that belongs to someone else has a name that the cluster needs: wait.
 *   <li>The disruption budget allows too many evictions: {@link Evictions}.
 *   <li>The cluster is to become a standby or a primary, or a member has the wrong endpoints or
 *       credentials for the primary: {@link StandbyTransition}.
 *   <li>A certificate is missing or about to expire, or the members are ready for the next TLS
 *       stage: write the Secret ({@link TlsMaintenance}).
 *   <li>An object is missing or was altered: apply it.
 *   <li>A pod has lost its selector label: restore the label.
 *   <li>A claim does not belong to the resource, waits for a volume of another storage class, or is
 *       too small: {@link ClaimMaintenance}.
 *   <li>A member has no pod: bring the pod back ({@link MissingPods}).
 *   <li>A pod has not become ready and has an outdated template: replace it.
 *   <li>An outdated pod was restored from another namespace: replace it ({@link CopiedVolumes}).
 *   <li>The cluster is not bootstrapped: {@link ClusterCreation}.
 *   <li>The spec asks for no replicas: stop the pods once the configuration is not joint ({@link
 *       Hibernation}).
 *   <li>There is no leader: wait. The exceptions are {@link UnsafeVoterListChange} and a requested
 *       {@link QuorumLossRecovery}, which also applies to copied disks.
 *   <li>A recovery has left members behind: keep clients away from them ({@link FormerMembers}).
 *   <li>The configuration is joint: finish the change ({@link MembershipChange#finish}).
 *   <li>A member is to be replaced: delete its disk ({@link MemberReplacement}).
 *   <li>Recovery has created a new cluster: delete the former cluster's disks ({@link
 *       QuorumLossRecovery}).
 *   <li>A member has lost its volume or Kubernetes node: {@link Healing#rescue}.
 *   <li>There are too few or too many members: {@link MembershipChange#next}.
 *   <li>There are too few or too many read replicas: {@link ReadReplicas}.
 *   <li>Objects are surplus or outdated: {@link Housekeeping}.
 *   <li>The leader's pod may stop soon: {@link LeaderEvacuation}.
 *   <li>A member's pod is terminating: wait.
 *   <li>The members are not yet ready for TLS, or for plain text: wait.
 *   <li>A standby has no copy of the data yet, or is being promoted: wait.
 *   <li>Too many voters share a Kubernetes node or zone: {@link Healing#rebalance}.
 * </ol>
 *
 * <p>If the operator is killed at any point, its next instance resumes from what it observes.
 */
public final class Planner {

  private Planner() {}

  /** What to do next. Pure: the same arguments give the same action. */
  public static Action plan(DesiredState desired, Observation seen, Instant now) {
    if (desired.paused()) {
      return ClaimMaintenance.free(seen)
          .orElseGet(
              () ->
                  Action.Hold.asBefore(
                      HoldReason.PAUSED,
                      "spec.paused is true: the operator changes nothing until it is set to"
                          + " false"));
    }
    return formerObjects(seen)
        .or(() -> namesTaken(seen))
        .or(() -> Evictions.restrict(desired, seen, now))
        .or(() -> StandbyTransition.next(desired, seen))
        .or(() -> TlsMaintenance.next(seen))
        .or(() -> objects(desired, seen))
        .or(() -> unlabelledPods(seen))
        .or(() -> ClaimMaintenance.next(desired, seen))
        .or(() -> MissingPods.restore(desired, seen))
        .or(() -> replaceBrokenPod(seen))
        .or(() -> CopiedVolumes.renewPods(seen))
        .or(() -> ClusterCreation.plan(desired, seen))
        .or(() -> Hibernation.plan(desired, seen))
        .orElseGet(
            () ->
                switch (seen.leader()) {
                  case LookupResult.Unreachable<NodeStatus>(String why) ->
                      UnsafeVoterListChange.goOnWithoutLeader(desired, seen, now)
                          .or(() -> QuorumLossRecovery.leaderless(desired, seen))
                          .or(() -> CopiedVolumes.hold(desired, seen))
                          .orElseGet(() -> Action.Hold.asBefore(HoldReason.NO_LEADER, why));
                  case LookupResult.Value<NodeStatus>(NodeStatus leader) ->
                      led(new Situation(desired, seen, leader, now));
                });
  }

  private static Action led(Situation situation) {
    return identity(situation)
        .or(() -> QuorumLossRecovery.overtaken(situation))
        .or(() -> FormerMembers.next(situation))
        .or(() -> MembershipChange.finish(situation))
        .or(() -> Hibernation.plan(situation))
        .orElseGet(() -> change(situation));
  }

  /**
   * Returns the first action that is not an {@link Action.Hold}, so that a waiting step does not
   * block the others.
   */
  private static Action change(Situation situation) {
    Optional<Action> ordered =
        QuorumLossRecovery.led(situation)
            .or(() -> MemberReplacement.next(situation))
            .or(() -> QuorumLossRecovery.retained(situation));
    if (ordered.filter(Planner::acts).isPresent()) {
      return ordered.get();
    }
    Optional<Action> change = Healing.rescue(situation).or(() -> MembershipChange.next(situation));
    if (change.filter(Planner::acts).isPresent()) {
      return whileCatchingUp(situation, change.get()).orElse(change.get());
    }
    Optional<Action> replicas = ReadReplicas.next(situation);
    if (replicas.isPresent()) {
      return replicas.get();
    }
    Optional<Action> tidying = Housekeeping.next(situation);
    if (tidying.filter(Planner::acts).isPresent()) {
      return tidying.get();
    }
    Optional<Action> evacuation = LeaderEvacuation.next(situation);
    if (evacuation.isPresent()) {
      return evacuation.get();
    }
    Action rest =
        tidying
            .or(() -> change)
            .or(() -> endingPod(situation))
            .or(() -> TlsMaintenance.awaited(situation.seen()))
            .or(() -> StandbyTransition.awaited(situation.desired(), situation.seen()))
            .or(() -> Healing.rebalance(situation))
            .orElseGet(Action.Settled::new);
    return ordered.map(hold -> inPlaceOf(rest, hold)).orElse(rest);
  }

  /** A learner may take minutes to catch up, and a drain should not have to wait for that. */
  private static Optional<Action> whileCatchingUp(Situation situation, Action change) {
    return change instanceof Action.CatchUp && situation.anyCatchingUp()
        ? Evictions.adjust(situation).or(() -> LeaderEvacuation.next(situation))
        : Optional.empty();
  }

  /**
   * Waits while a member's pod terminates. The cluster does not count as settled until Kubernetes
   * has recreated the pod.
   */
  private static Optional<Action> endingPod(Situation situation) {
    return situation.seen().pods().values().stream()
        .filter(ObservedPod::terminating)
        .filter(pod -> Situation.named(situation.configuration().members(), pod.name()).isPresent())
        .findFirst()
        .map(
            pod ->
                Action.Hold.asBefore(
                    HoldReason.WAITING_FOR_PODS,
                    "pod %s was deleted and will be recreated as soon as it has terminated"
                        .formatted(pod.name())));
  }

  private static boolean acts(Action action) {
    return !(action instanceof Action.Hold);
  }

  /**
   * Combines two actions, so that the status explains why a recovery or replacement is waiting and
   * still shows the right step of the membership change. The reason and text come from {@code
   * hold}, the waiting request. The step comes from {@code rest}, the action that would apply
   * without that request.
   */
  private static Action inPlaceOf(Action rest, Action hold) {
    return hold instanceof Action.Hold(HoldReason reason, String text, var _)
        ? new Action.Hold(reason, text, rest.step())
        : rest;
  }

  /**
   * Waits while the objects of a former RaftCluster with the same name are being deleted, so that
   * this cluster does not take them over.
   */
  private static Optional<Action> formerObjects(Observation seen) {
    return seen.workload().former().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Action.Hold.asBefore(
                HoldReason.FORMER_OBJECTS,
                "objects of a former RaftCluster with this name are still being deleted: %s"
                    .formatted(String.join(", ", seen.workload().former()))));
  }

  /**
   * Waits if an object that belongs to someone else has the name of an object that the cluster
   * cannot do without. The cluster needs its StatefulSet to run, the admin Secret for calls to its
   * members, and the peer Service to bootstrap.
   */
  private static Optional<Action> namesTaken(Observation seen) {
    Map<ManagedObject, String> taken = seen.workload().taken();
    return Stream.of(
            ManagedObject.STATEFUL_SET, ManagedObject.ADMIN_SECRET, ManagedObject.PEER_SERVICE)
        .filter(taken::containsKey)
        .filter(
            managedObject ->
                managedObject != ManagedObject.PEER_SERVICE || !seen.recorded().bootstrapped())
        .findFirst()
        .map(
            managedObject ->
                Action.Hold.asBefore(
                    HoldReason.NAME_TAKEN,
                    HoldReason.nameTaken(List.of(taken.get(managedObject)))));
  }

  private static Optional<Action> objects(DesiredState desired, Observation seen) {
    ObservedWorkload workload = seen.workload();
    for (ManagedObject managedObject : ManagedObject.values()) {
      if (workload.wrong().containsKey(managedObject)) {
        int replicas = workload.replicas().orElse(desired.replicas());
        // A new budget allows no eviction until a leader reports the voters.
        DisruptionBudget budget =
            workload
                .budget()
                .orElseGet(() -> DisruptionBudget.ofFirst(desired.names(), replicas, 0));
        return Optional.of(new Action.Apply(managedObject, replicas, budget));
      }
    }
    return Optional.empty();
  }

  private static Optional<Action> unlabelledPods(Observation seen) {
    return seen.workload().unlabelled().entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(pod -> new Action.LabelPod(pod.getKey(), pod.getValue()));
  }

  /**
   * Replaces a broken pod that a newer template may fix, even without a leader. The rolling update
   * needs a leader, so without this rule a wrong image or memory unit could never be corrected.
   *
   * <p>A pod that is still starting or has been ready before is normally left to the rolling
   * update, because the next majority may need its member.
   */
  private static Optional<Action> replaceBrokenPod(Observation seen) {
    return seen.pods().values().stream()
        .filter(pod -> pod.outdated() && !pod.terminating())
        .filter(pod -> isBroken(seen, pod))
        .filter(pod -> !MemberPodLifecycle.endsItsDisk(seen, pod))
        .findFirst()
        .map(
            pod ->
                MemberPodLifecycle.restart(
                    seen,
                    pod,
                    "it has not become ready, and the pod template has changed since it was"
                        + " created"));
  }

  private static boolean isBroken(Observation seen, ObservedPod pod) {
    boolean answers = seen.node(pod.ordinal()).isPresent();
    return switch (pod.readiness()) {
      case DOWN -> !answers;
      case STARTING -> !answers && !seen.recorded().bootstrapped();
      // Without a leader, replace the pod even if it answers: its template may keep the members
      // from reaching each other, and the rolling update runs only while there is a leader.
      case OVERDUE -> !answers || seen.leader().asOptional().isEmpty();
      case LOST, READY, STEADY -> false;
    };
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
