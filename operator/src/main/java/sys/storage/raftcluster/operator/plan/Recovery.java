package sys.storage.raftcluster.operator.plan;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.observe.Observation;
import sys.storage.raftcluster.operator.observe.ObservedClaim;
import sys.storage.raftcluster.operator.observe.ObservedPod;

/**
 * Recovers from the permanent loss of a majority. One member becomes the only voter of a new
 * cluster, which then grows again. Acknowledged writes that this member lacks are lost. Recovery
 * therefore runs only on a user's request, and never while a majority answers.
 *
 * <p>The request is an annotation, which is also the only record of progress. The steps are:
 *
 * <ol>
 *   <li>Bind the request to the survivor's disk and to the claims to delete later.
 *   <li>Tell the survivor to create the new cluster.
 *   <li>Write the new cluster id into the status.
 *   <li>Once the new cluster has a leader, delete those claims and then the annotation.
 * </ol>
 *
 * <p>The new cluster id is derived from the request, so each step can be repeated.
 */
public final class Recovery {

  private Recovery() {}

  /**
   * The next step without a leader; empty if no recovery is requested or only an election is
   * pending.
   */
  static Optional<Action> leaderless(Desired desired, Observation seen) {
    return desired
        .orders()
        .forceNewCluster()
        .flatMap(
            text ->
                RecoveryOrder.parse(text)
                    .map(order -> leaderless(desired, seen, order))
                    .orElseGet(() -> Optional.of(nonsense(text))));
  }

  private static Optional<Action> leaderless(
      Desired desired, Observation seen, RecoveryOrder order) {
    if (seen.recorded().clusterId().filter(id -> hasFounded(seen, order, id)).isPresent()) {
      return Optional.empty();
    }
    Optional<UUID> founded = newClusterId(order);
    if (founded.isPresent()) {
      if (seen.recorded().clusterId().equals(founded)) {
        return Optional.empty();
      }
      if (node(desired, seen, order).filter(it -> it.clusterId().equals(founded)).isPresent()) {
        return Optional.of(new Action.RecordClusterId(founded));
      }
    }
    return Optional.of(
        objection(desired, seen, order)
            .or(() -> survivorObjection(desired, seen, order))
            .orElseGet(() -> proceed(desired, seen, order)));
  }

  /**
   * Whether an unbound request has already been carried out. A request in a manifest reappears in
   * its original form each time the manifest is applied.
   */
  private static boolean hasFounded(Observation seen, RecoveryOrder order, UUID clusterId) {
    return order.binding().isEmpty()
        && seen.active()
            .map(NodeStatus::member)
            .filter(member -> member.name().equals(order.member()))
            .map(member -> member.id().incarnation())
            .map(incarnation -> RecoveryOrder.newClusterId(order.clusterId(), incarnation))
            .anyMatch(clusterId::equals);
  }

  private static Action proceed(Desired desired, Observation seen, RecoveryOrder order) {
    NodeStatus survivor = node(desired, seen, order).orElseThrow();
    MemberId id = survivor.member().id();
    if (order.binding().isEmpty()) {
      var binding =
          new RecoveryOrder.Binding(
              id.incarnation(),
              survivor.lastTerm(),
              survivor.lastIndex(),
              claimsOfOthers(desired, seen, order));
      return new Action.Annotate(
          Annotations.FORCE_NEW_CLUSTER,
          Optional.of(order.boundTo(binding)),
          "RecoveryBegins",
          "create a new cluster from %s; the claims of all other members are deleted afterwards"
              .formatted(end(survivor)));
    }
    return new Action.ForceNewCluster(
        new Action.Addressee(
            id.name(),
            seen.podOf(id).flatMap(ObservedPod::address).orElse(""),
            order.clusterId(),
            survivor.configuration().index()),
        newClusterId(order).orElseThrow(),
        end(survivor));
  }

  private static String end(NodeStatus node) {
    return "%s, whose log ends at index %d of term %d"
        .formatted(node.member().name(), node.lastIndex(), node.lastTerm());
  }

  private static SortedSet<String> claimsOfOthers(
      Desired desired, Observation seen, RecoveryOrder order) {
    int own = desired.names().ordinal(order.member()).orElseThrow();
    return desired.retainStorage()
        ? new TreeSet<>()
        : seen.claims().headMap(seen.workload().replicas().orElse(0)).values().stream()
            .filter(claim -> claim.ordinal() != own)
            .map(ObservedClaim::uid)
            .collect(Collectors.toCollection(TreeSet::new));
  }

  // ---- Reasons to refuse ----------------------------------------------------------------------

  private static Optional<Action> objection(
      Desired desired, Observation seen, RecoveryOrder order) {
    if (desired.safetyMode() != SafetyMode.SAFE) {
      return refused("recovery requires safetyMode: safe; remove the annotation");
    }
    Optional<UUID> meant = Copies.clusterId(seen).or(() -> seen.recorded().clusterId());
    if (!meant.equals(Optional.of(order.clusterId()))) {
      return refused(
          ("the annotation names Raft cluster %s, but status.clusterId is %s: make sure that you"
                  + " annotated the right cluster")
              .formatted(order.clusterId(), meant.map(UUID::toString).orElse("none")));
    }
    return majority(seen, order.clusterId())
        .flatMap(
            alive ->
                refused(
                    ("a majority of the voters is reachable (%s) and can elect a leader without"
                            + " recovery: remove the annotation, and check what prevents the"
                            + " election")
                        .formatted(alive)))
        .or(() -> outOfReach(seen, order))
        .or(() -> otherThatWentOn(seen, order));
  }

  private static Optional<Action> survivorObjection(
      Desired desired, Observation seen, RecoveryOrder order) {
    Optional<NodeStatus> answer = node(desired, seen, order);
    if (answer.isEmpty()) {
      return order.binding().isPresent()
          ? Optional.of(
              Action.Hold.asBefore(
                  Reason.NO_LEADER,
                  "waiting for " + order.member() + ", the member chosen for recovery, to answer"))
          : refused(order.member() + " does not answer: choose a member that does");
    }
    NodeStatus survivor = answer.get();
    MemberId id = survivor.member().id();
    boolean fits =
        (survivor.state().equals(NodeStatus.ACTIVE) || survivor.state().equals(NodeStatus.COPY))
            && (survivor.clusterId().equals(Optional.of(order.clusterId()))
                || wentOn(survivor, order.clusterId()))
            && survivor.configuration().configuration().isVoter(id)
            && order
                .binding()
                .map(RecoveryOrder.Binding::incarnation)
                .filter(bound -> !bound.equals(id.incarnation()))
                .isEmpty();
    return fits
        ? Optional.empty()
        : refused(
            ("%s is not a voter of Raft cluster %s, or its disk was replaced: choose a voter that"
                    + " still has its data")
                .formatted(order.member(), order.clusterId()));
  }

  /**
   * Refuses if another member has already created a new cluster, because there would then be two.
   */
  private static Optional<Action> otherThatWentOn(Observation seen, RecoveryOrder order) {
    return seen.active()
        .filter(node -> wentOn(node, order.clusterId()))
        .map(node -> node.member().name())
        .filter(name -> !name.equals(order.member()))
        .findFirst()
        .flatMap(
            other ->
                refused(
                    ("%1$s already started a new cluster because of an earlier request: repeat"
                            + " that request (%1$s/%2$s), or delete its pod and claim first")
                        .formatted(other, order.clusterId())));
  }

  /** Names the members that make up a majority, by the configuration of any node that answers. */
  private static Optional<String> majority(Observation seen, UUID clusterId) {
    List<NodeStatus> active =
        seen.active().filter(node -> node.clusterId().equals(Optional.of(clusterId))).toList();
    SortedSet<MemberId> alive =
        active.stream()
            .map(node -> node.member().id())
            .collect(Collectors.toCollection(TreeSet::new));
    return active.stream()
        .map(node -> node.configuration().configuration())
        .filter(own -> QuorumArithmetic.holds(own, alive))
        .findFirst()
        .map(own -> alive.stream().filter(own::isVoter).map(MemberId::name).collect(joining(", ")));
  }

  /**
   * Refuses if a pod is ready but does not answer. A ready member has a leader, so only the
   * operator's connection is broken. The pod's membership is not checked, because the survivor's
   * configuration may be outdated: the survivor may not know that it was removed.
   */
  private static Optional<Action> outOfReach(Observation seen, RecoveryOrder order) {
    return seen.pods().values().stream()
        .filter(pod -> pod.ready() && !pod.terminating() && seen.node(pod.ordinal()).isEmpty())
        .map(ObservedPod::name)
        .filter(name -> !name.equals(order.member()))
        .findFirst()
        .flatMap(
            ready ->
                refused(
                    ("%s is ready, so it has a leader and only the operator cannot reach it:"
                            + " check the connection from the operator, or remove the annotation")
                        .formatted(ready)));
  }

  /**
   * Whether the node has already created its new cluster. The request may have been lost before the
   * new cluster id reached the status.
   */
  private static boolean wentOn(NodeStatus node, UUID clusterId) {
    UUID incarnation = node.member().id().incarnation();
    return node.clusterId().equals(Optional.of(RecoveryOrder.newClusterId(clusterId, incarnation)));
  }

  private static Optional<NodeStatus> node(Desired desired, Observation seen, RecoveryOrder order) {
    var ordinal = desired.names().ordinal(order.member());
    return ordinal.isPresent() ? seen.node(ordinal.getAsInt()) : Optional.empty();
  }

  private static Optional<UUID> newClusterId(RecoveryOrder order) {
    return order
        .binding()
        .map(binding -> RecoveryOrder.newClusterId(order.clusterId(), binding.incarnation()));
  }

  // ---- When there is a leader again -----------------------------------------------------------

  /** Deletes the remaining claims of the former cluster, and then removes the annotation. */
  static Optional<Action> led(Situation situation) {
    return situation
        .desired()
        .orders()
        .forceNewCluster()
        .flatMap(
            text ->
                RecoveryOrder.parse(text)
                    .map(order -> led(situation, order))
                    .orElseGet(() -> Optional.of(nonsense(text))));
  }

  private static Optional<Action> led(Situation situation, RecoveryOrder order) {
    if (hasFounded(situation.seen(), order, situation.clusterId())) {
      return Optional.empty();
    }
    if (!newClusterId(order).equals(Optional.of(situation.clusterId()))) {
      return refused(
          "%s is the leader, so the cluster needs no recovery: remove the annotation"
              .formatted(situation.leader().member().name()));
    }
    SortedSet<String> former =
        situation.desired().retainStorage()
            ? new TreeSet<>()
            : order.binding().orElseThrow().claimUids();
    boolean any = false;
    for (ObservedClaim claim : situation.seen().claims().values()) {
      if (former.contains(claim.uid())) {
        any = true;
        Optional<Action> next =
            Replacement.giveUp(situation, claim, "it belongs to the former cluster");
        if (next.isPresent()) {
          return next;
        }
      }
    }
    return any
        ? Optional.empty()
        : Optional.of(
            new Action.Annotate(
                Annotations.FORCE_NEW_CLUSTER,
                Optional.empty(),
                "Recovered",
                ("no members or claims of Raft cluster %s remain; the new cluster %s continues"
                        + " from the data of %s")
                    .formatted(order.clusterId(), situation.clusterId(), order.member())));
  }

  /**
   * A warning about lost writes while the annotation exists; empty if no new cluster was created.
   */
  public static Optional<String> loss(Situation situation) {
    return situation
        .desired()
        .orders()
        .forceNewCluster()
        .flatMap(RecoveryOrder::parse)
        .filter(order -> newClusterId(order).equals(Optional.of(situation.clusterId())))
        .map(
            order -> {
              RecoveryOrder.Binding binding = order.binding().orElseThrow();
              return ("%s continues alone from index %d of term %d: any writes that Raft cluster %s"
                      + " acknowledged but this member did not receive are lost")
                  .formatted(
                      order.member(), binding.lastIndex(), binding.lastTerm(), order.clusterId());
            });
  }

  private static Action nonsense(String text) {
    return refused(
            "'%s' is not of the form <member>/<status.clusterId>: correct or remove the annotation"
                .formatted(text))
        .orElseThrow();
  }

  private static Optional<Action> refused(String text) {
    return Optional.of(Action.Hold.asBefore(Reason.RECOVERY_REFUSED, text));
  }
}
