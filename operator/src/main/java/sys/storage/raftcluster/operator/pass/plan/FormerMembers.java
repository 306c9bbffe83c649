package sys.storage.raftcluster.operator.pass.plan;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedReplica;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;

/**
 * Keeps clients away from the members that a forced recovery leaves behind. If a majority of them
 * returns, they elect a leader and their pods become ready.
 *
 * <p>A Service cannot exclude pods, and a label that the operator sets is missing from a recreated
 * pod. The Services therefore select one current member by its pod's name, for as long as a pod may
 * run on a former disk. That selector stays right while the operator is down. Users' own Services
 * follow through {@link sys.storage.raftcluster.operator.workload.ServingLabel}.
 *
 * <p>{@link Annotations#FORMER_DISKS} and {@link Annotations#SERVING_MEMBER} hold the state. They
 * outlive the recovery request, because a scale-out may start a pod on a retained claim much later.
 */
final class FormerMembers {
  private FormerMembers() {}

  /**
   * The steps that must precede the creation of a new cluster. The survivor's disk is listed too,
   * because the old cluster prevails if the user withdraws the request.
   */
  static Optional<Action> exclude(DesiredState desired, Observation seen, String survivor) {
    return list(
            desired,
            Stream.concat(
                seen.claims().values().stream().map(ObservedClaim::uid),
                replicas(seen).map(replica -> replica.pod().uid())))
        .or(() -> select(desired, Optional.of(survivor)))
        .or(() -> PodRules.servingLabel(seen));
  }

  static Optional<Action> next(Situation situation) {
    return list(
            situation.desired(),
            Stream.concat(
                claims(situation).map(ObservedClaim::uid),
                replicaPods(situation).map(ObservedPod::uid)))
        .or(() ->
            select(
                situation.desired(),
                mayRun(situation) ? Optional.of(servingMember(situation)) : Optional.empty()))
        .or(() -> claims(situation).flatMap(claim -> fence(situation, claim).stream()).findFirst())
        .or(() ->
            replicaPods(situation)
                .findFirst()
                .map(pod ->
                    MemberPodLifecycle.deletePod(pod, "its data belongs to the former cluster")));
  }

  /** The claims that may hold a former member. */
  static Stream<ObservedClaim> claims(Situation situation) {
    return situation.seen().claims().values().stream()
        .filter(
            claim -> mayBeFormer(situation, claim.uid(), situation.seen().node(claim.ordinal())));
  }

  private static Stream<ObservedPod> replicaPods(Situation situation) {
    return replicas(situation.seen())
        .filter(replica -> mayBeFormer(situation, replica.pod().uid(), replica.node().asOptional()))
        .map(ObservedReplica::pod);
  }

  private static Stream<ObservedReplica> replicas(Observation seen) {
    return seen.readReplicas().stream().filter(replica -> !replica.pod().terminating());
  }

  /**
   * A listed disk that is blank stays listed, because the old leader may have added it as a
   * learner.
   */
  private static boolean mayBeFormer(Situation situation, String uid, Optional<NodeStatus> node) {
    Optional<UUID> cluster = node.flatMap(NodeStatus::clusterId);
    boolean listed =
        situation
            .desired()
            .requests()
            .formerDisks()
            .filter(text -> List.of(text.split(",")).contains(uid))
            .isPresent();
    return listed
        ? !cluster.equals(Optional.of(situation.clusterId()))
        : cluster.filter(id -> isPredecessor(situation, id)).isPresent();
  }

  /** Recognizes the former cluster without the list, which earlier releases did not write. */
  private static boolean isPredecessor(Situation situation, UUID clusterId) {
    return !clusterId.equals(situation.clusterId())
        && situation.configuration().members().stream()
            .map(member -> RecoveryRequest.newClusterId(clusterId, member.incarnation()))
            .anyMatch(situation.clusterId()::equals);
  }

  /** Whether a former disk has a pod, or is about to get one. */
  private static boolean mayRun(Situation situation) {
    Observation seen = situation.seen();
    int pods = Math.max(situation.desired().replicas(), seen.workload().replicas().orElse(0));
    return replicaPods(situation).findAny().isPresent()
        || claims(situation)
            .map(ObservedClaim::ordinal)
            .anyMatch(ordinal -> ordinal < pods || seen.pods().containsKey(ordinal));
  }

  private static String servingMember(Situation situation) {
    return situation
        .desired()
        .requests()
        .servingMember()
        .filter(name -> Situation.named(situation.live(), name).isPresent())
        .orElse(situation.leader().member().name());
  }

  private static Optional<Action> list(DesiredState desired, Stream<String> uids) {
    Optional<String> text =
        Optional.of(uids.sorted().collect(Collectors.joining(","))).filter(it -> !it.isEmpty());
    return text.equals(desired.requests().formerDisks())
        ? Optional.empty()
        : Optional.of(
            new Action.Annotate(
                Annotations.FORMER_DISKS,
                text,
                ProgressReason.FORMER_DISKS_LISTED,
                text.isPresent()
                    ? "record which disks may hold data of the former cluster"
                    : "no disk of the former cluster remains"));
  }

  private static Optional<Action> select(DesiredState desired, Optional<String> member) {
    return member.equals(desired.requests().servingMember())
        ? Optional.empty()
        : Optional.of(
            new Action.Annotate(
                Annotations.SERVING_MEMBER,
                member,
                ProgressReason.CLIENTS_ROUTED,
                member
                    .map("route clients only to %s, because former members may return"::formatted)
                    .orElse("route clients to all ready members again")));
  }

  private static Optional<Action> fence(Situation situation, ObservedClaim claim) {
    return situation
        .seen()
        .node(claim.ordinal())
        .filter(node -> node.state().equals(NodeStatus.ACTIVE))
        .map(node ->
            new Action.Fence(situation.addressee(node), node.member().id(), situation.clusterId()));
  }
}
