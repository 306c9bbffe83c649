package sys.storage.raftcluster.operator.plan;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedPod;
import sys.storage.raftcluster.operator.observe.Seen;
import sys.storage.raftcluster.operator.observe.Workload;
import sys.storage.raftcluster.operator.workload.ManagedObject;

/**
 * The order of decisions; the first that applies is the action:
 *
 * <ol>
 *   <li>paused: hold, once no disk can go with another object
 *   <li>a former resource of this name is not gone yet: hold
 *   <li>an object that is not the cluster's has a name that it cannot do without: hold
 *   <li>a certificate is missing or runs out, or members are ready for the next stage of TLS: write
 *       its Secret ({@link TlsCare})
 *   <li>an object is missing or was altered: apply it
 *   <li>a pod has lost the label by which it is found: put it back
 *   <li>a claim does not belong to the resource, waits for a volume of another storage class, or is
 *       smaller than asked for: {@link ClaimCare}
 *   <li>a member has no pod: bring the pod back ({@link MissingPods})
 *   <li>a pod that has not become ready is of an outdated template: replace it
 *   <li>so is one that was restored from another namespace: replace it ({@link Copies})
 *   <li>not born: {@link Birth}
 *   <li>no replicas are wanted: stop the pods, once nothing is joint ({@link Hibernation})
 *   <li>no leader: hold ({@link EarlyVote} alone goes on, and {@link Recovery} when it is ordered,
 *       also where the disks are copies)
 *   <li>joint: finish it ({@link MembershipChange#finish})
 *   <li>a member is to be replaced: give its disk up ({@link Replacement})
 *   <li>a new cluster was founded: give the former one's disks up ({@link Recovery})
 *   <li>members are missing or too many: {@link MembershipChange#next}
 *   <li>read replicas are missing or too many: {@link ReadReplicas}
 *   <li>what is left over or outdated: {@link Housekeeping}
 *   <li>the pod of a member ends: hold
 *   <li>members have to get ready for TLS, or for plain text: hold
 * </ol>
 *
 * An operator that is killed anywhere goes on from what the next one sees.
 */
public final class Planner {

  private Planner() {}

  /** What to do next. Pure: the same arguments give the same action. */
  public static Action plan(Desired desired, Observation seen, Instant now) {
    if (desired.paused()) {
      return ClaimCare.free(seen)
          .orElseGet(
              () ->
                  Action.Hold.asBefore(
                      Reason.PAUSED,
                      "spec.paused is true: the operator changes nothing until it is set to"
                          + " false"));
    }
    return formerObjects(seen)
        .or(() -> namesTaken(seen))
        .or(() -> TlsCare.next(seen))
        .or(() -> objects(desired, seen))
        .or(() -> unlabelledPods(seen))
        .or(() -> ClaimCare.next(desired, seen))
        .or(() -> MissingPods.restore(desired, seen))
        .or(() -> replaceHopeless(seen))
        .or(() -> Copies.renewPods(seen))
        .or(() -> Birth.plan(desired, seen))
        .or(() -> Hibernation.plan(desired, seen))
        .orElseGet(
            () ->
                switch (seen.leader()) {
                  case Seen.Unreachable<NodeStatus>(String why) ->
                      EarlyVote.goOnWithoutLeader(desired, seen, now)
                          .or(() -> Recovery.leaderless(desired, seen))
                          .or(() -> Copies.hold(desired, seen))
                          .orElseGet(() -> Action.Hold.asBefore(Reason.NO_LEADER, why));
                  case Seen.Value<NodeStatus>(NodeStatus leader) ->
                      led(new Situation(desired, seen, leader, now));
                });
  }

  private static Action led(Situation situation) {
    return identity(situation)
        .or(() -> MembershipChange.finish(situation))
        .or(() -> Hibernation.plan(situation))
        .orElseGet(() -> change(situation));
  }

  /** What has to wait does not keep the rest from being done, or tidied up. */
  private static Action change(Situation situation) {
    Optional<Action> ordered = Recovery.led(situation).or(() -> Replacement.next(situation));
    if (ordered.filter(Planner::acts).isPresent()) {
      return ordered.get();
    }
    Optional<Action> change = MembershipChange.next(situation);
    if (change.filter(Planner::acts).isPresent()) {
      return change.get();
    }
    Optional<Action> replicas = ReadReplicas.next(situation);
    if (replicas.isPresent()) {
      return replicas.get();
    }
    Optional<Action> tidying = Housekeeping.next(situation);
    if (tidying.filter(Planner::acts).isPresent()) {
      return tidying.get();
    }
    Action rest =
        tidying
            .or(() -> change)
            .or(() -> endingPod(situation))
            .or(() -> TlsCare.awaited(situation.seen()))
            .orElseGet(Action.Settled::new);
    return ordered.map(hold -> inPlaceOf(rest, hold)).orElse(rest);
  }

  /** A cluster is not settled while a member is away, even if only Kubernetes can bring it back. */
  private static Optional<Action> endingPod(Situation situation) {
    return situation.seen().pods().values().stream()
        .filter(ObservedPod::terminating)
        .filter(pod -> Situation.named(situation.configuration().members(), pod.name()).isPresent())
        .findFirst()
        .map(
            pod ->
                Action.Hold.asBefore(
                    Reason.WAITING_FOR_PODS,
                    "pod %s was deleted and will be recreated as soon as it has terminated"
                        .formatted(pod.name())));
  }

  private static boolean acts(Action action) {
    return !(action instanceof Action.Hold);
  }

  /** Shows the hold; the step is that of the rest. */
  private static Action inPlaceOf(Action rest, Action hold) {
    return hold instanceof Action.Hold(Reason reason, String text, var _)
        ? new Action.Hold(reason, text, rest.step())
        : rest;
  }

  /** They are on their way out with their owner: what they hold must not come into this cluster. */
  private static Optional<Action> formerObjects(Observation seen) {
    return seen.workload().former().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Action.Hold.asBefore(
                Reason.FORMER_OBJECTS,
                "objects of a former RaftCluster with this name are still being deleted: %s"
                    .formatted(String.join(", ", seen.workload().former()))));
  }

  /**
   * Without its StatefulSet there is no cluster, without the secret of its members nothing can be
   * asked of them, and without the names of its peers there is no birth.
   */
  private static Optional<Action> namesTaken(Observation seen) {
    Map<ManagedObject, String> taken = seen.workload().taken();
    return Stream.of(
            ManagedObject.STATEFUL_SET, ManagedObject.ADMIN_SECRET, ManagedObject.PEER_SERVICE)
        .filter(taken::containsKey)
        .filter(piece -> piece != ManagedObject.PEER_SERVICE || !seen.recorded().born())
        .findFirst()
        .map(
            piece ->
                Action.Hold.asBefore(
                    Reason.NAME_TAKEN, Reason.nameTaken(List.of(taken.get(piece)))));
  }

  private static Optional<Action> objects(Desired desired, Observation seen) {
    Workload workload = seen.workload();
    for (ManagedObject piece : ManagedObject.values()) {
      if (workload.wrong().containsKey(piece)) {
        return Optional.of(
            new Action.Apply(
                piece,
                workload.replicas().orElse(desired.replicas()),
                workload.maxUnavailable().orElse(0)));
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
   * A pod that a new template may cure is replaced even when there is no leader: otherwise a wrong
   * image, or a wrong unit of memory, could never be corrected. One whose node runs and has served
   * is left to the roll, and so is one that has just started, or whose node answers: it may be
   * needed for the next majority.
   */
  private static Optional<Action> replaceHopeless(Observation seen) {
    return seen.pods().values().stream()
        .filter(pod -> pod.outdated() && !pod.terminating())
        .filter(pod -> isHopeless(seen, pod))
        .filter(pod -> !Pods.endsItsDisk(seen, pod))
        .findFirst()
        .map(
            pod ->
                Pods.restart(
                    seen,
                    pod,
                    "it has not become ready, and the pod template has changed since it was"
                        + " created"));
  }

  private static boolean isHopeless(Observation seen, ObservedPod pod) {
    boolean answers = seen.node(pod.ordinal()).isPresent();
    return switch (pod.readiness()) {
      case DOWN -> !answers;
      case STARTING -> !answers && !seen.recorded().born();
      // Members may answer the operator, and not find each other: no leader will ever restart them.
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
    if (!situation.seen().recorded().born() && isOneCluster(situation)) {
      // The claims of a former resource: their cluster goes on under this one.
      return Optional.of(new Action.RecordClusterId(Optional.of(situation.clusterId())));
    }
    return Optional.of(
        Action.Hold.asBefore(
            Reason.FOREIGN_DATA,
            ("the members belong to Raft cluster %s, but this RaftCluster has cluster ID %s:"
                    + " delete the claims of the other cluster")
                .formatted(situation.clusterId(), recorded.get())));
  }
}
