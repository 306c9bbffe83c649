package sys.storage.raftcluster.operator.pass.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedPrimary;

/**
 * Makes a cluster a standby while it has {@code spec.replicaOf}, and promotes it when the field is
 * removed. A standby copies the data of another cluster, its primary. For that, its members need
 * the <em>access</em>: the primary's endpoints and credentials.
 *
 * <p>In a running cluster, a step that cannot be taken is skipped and only reported. Such a step
 * must not block other work, because the remedy may be a rolling update.
 */
public final class StandbyTransition {

  private StandbyTransition() {}

  /** The next call to a running cluster; empty if none is needed or possible. */
  static Optional<Action> next(DesiredState desired, Observation seen) {
    return needed(desired, seen).stream()
        .filter(call -> !isPostponed(seen, call))
        .findFirst()
        .map(Action.class::cast);
  }

  /**
   * Returns the step that must precede the bootstrap. A new standby is bootstrapped only after its
   * first member has stored the {@link PrimaryAccess}. A member that starts with this access never
   * accepts a write from a client.
   */
  static Optional<Action> beforeBootstrap(
      DesiredState desired, Observation seen, Action.Addressee first, NodeStatus blank) {

    if (!desired.standby()) {
      // If the node has stored a primary's endpoints and credentials, then spec.replicaOf was
      // removed before the bootstrap. Delete them, or the empty cluster would start as a standby
      // and then take over from the primary.
      return accessVersion(blank).map(_ -> new Action.SetPrimaryAccess(first, Optional.empty()));
    }
    Optional<Action.Hold> lacking = noAccess(seen);
    if (lacking.isPresent()) {
      return Optional.of(lacking.get());
    }
    var call = new Action.SetPrimaryAccess(first, access(seen));
    if (hasAccess(seen, blank)) {
      return Optional.empty();
    }
    return Optional.of(isPostponed(seen, call) ? failure(seen, call).orElseThrow() : call);
  }

  /**
   * Waits while the members finish a promotion or make their first copy of the primary's data. The
   * members do both without the operator. It waits, instead of treating the cluster as settled,
   * only so that it notices and reports the completion promptly.
   */
  static Optional<Action> awaited(DesiredState desired, Observation seen) {
    StandbyStatus status =
        leader(seen).map(StandbyTransition::status).orElse(StandbyStatus.ORDINARY);
    if (!desired.standby() && EtcdMove.isSwitching(seen)) {
      return Optional.of(
          Action.Hold.atRest(
              HoldReason.SWITCHING,
              "the cluster is switching from etcd: see the Promoted condition"));
    }
    if (!desired.standby()) {
      return status.role().equals(StandbyStatus.PROMOTING)
          ? Optional.of(
              Action.Hold.atRest(
                  HoldReason.PROMOTING, "the cluster is taking over from its primary"))
          : Optional.empty();
    }
    boolean decided =
        status
            .copying()
            .filter(it ->
                it.delayMillis().isPresent() || it.state().equals(StandbyStatus.Copying.REFUSED))
            .isPresent();
    return decided || obstacle(desired, seen).isPresent()
        ? Optional.empty()
        : Optional.of(
            Action.Hold.atRest(
                HoldReason.WAITING_FOR_PRIMARY,
                "the cluster has not caught up with its primary yet: see the Replicating"
                    + " condition"));
  }

  /** Returns the problem that blocks the next standby step, if a person has to fix it. */
  public static Optional<Action.Hold> obstacle(DesiredState desired, Observation seen) {
    Optional<Action.Hold> lacking =
        desired.standby() ? noAccess(seen).or(() -> EtcdMove.refusal(seen)) : Optional.empty();
    return lacking.or(() ->
        needed(desired, seen).stream().flatMap(call -> failure(seen, call).stream()).findFirst());
  }

  /** If this admin call keeps failing, returns an {@link Action.Hold} that explains the error. */
  public static Optional<Action.Hold> failure(Observation seen, Action.StandbyCall call) {
    String task =
        switch (call) {
          case Action.SetPrimaryAccess(var node, var access) ->
              "%s does not %s the access to the primary"
                  .formatted(node.pod(), access.isPresent() ? "accept" : "delete");
          case Action.Follow _ -> "the leader does not make the cluster a standby";
          case Action.Promote _ -> "the leader does not start the promotion";
          case Action.Confirm _ -> "the leader does not take the confirmation";
        };
    return failing(seen, call)
        .map(it -> Action.Hold.atRest(HoldReason.STANDBY_CALL_FAILS, task + ": " + it.why()));
  }

  /** Returns the leader, unless it belongs to another cluster than the recorded one. */
  public static Optional<NodeStatus> leader(Observation seen) {
    return seen.leader()
        .asOptional()
        .filter(it -> it.clusterId().isPresent())
        .filter(it -> it.clusterId().equals(seen.recorded().clusterId()));
  }

  /**
   * Whether the member has stored the primary's endpoints and credentials as the spec and the
   * Secret currently give them.
   */
  public static boolean hasAccess(Observation seen, NodeStatus node) {
    return access(seen).map(PrimaryAccess::version).equals(accessVersion(node))
        && accessVersion(node).isPresent();
  }

  private static List<Action.StandbyCall> needed(DesiredState desired, Observation seen) {
    Optional<NodeStatus> found = leader(seen);
    if (found.isEmpty()) {
      return List.of();
    }
    NodeStatus leader = found.get();
    var calls =
        new ArrayList<>(desired.standby() ? toFollow(desired, seen, leader) : toLead(seen, leader));
    EtcdMove.confirmedCode(desired, seen)
        .ifPresent(code -> calls.add(new Action.Confirm(addressee(seen, leader, leader), code)));
    return calls;
  }

  private static List<Action.StandbyCall> toFollow(
      DesiredState desired, Observation seen, NodeStatus leader) {
    // The undo precedes a new access, because one that forces would complete the switch instead.
    Optional<Action.Follow> undo = EtcdMove.undo(seen);
    if (undo.isPresent()) {
      return List.of(undo.get());
    }
    if (access(seen).isEmpty() || EtcdMove.refusal(seen).isPresent()) {
      return List.of();
    }
    var calls = new ArrayList<Action.StandbyCall>();
    members(seen, leader)
        .filter(node -> mayLead(desired, leader, node))
        .filter(node -> !hasAccess(seen, node))
        .map(node -> new Action.SetPrimaryAccess(addressee(seen, leader, node), access(seen)))
        .forEach(calls::add);
    // A new cluster has not raised its level yet, and a fenced one never does.
    FeatureLevel needed =
        EtcdMove.isAsked(seen) ? FeatureLevel.ETCD_PRIMARY : FeatureLevel.STANDBY_CLUSTERS;
    boolean possible =
        hasAccess(seen, leader)
            && leader.featureLevel().filter(it -> needed.isActiveAt(it.present())).isPresent();
    if (possible && !status(leader).role().equals(StandbyStatus.STANDBY)) {
      calls.add(follow(seen, leader));
    }
    return calls;
  }

  static Action.Follow follow(Observation seen, NodeStatus leader) {
    return new Action.Follow(addressee(seen, leader, leader), status(leader).roleVersion());
  }

  private static List<Action.StandbyCall> toLead(Observation seen, NodeStatus leader) {
    StandbyStatus status = status(leader);
    if (mayBePromoted(status)) {
      return List.of(new Action.Promote(addressee(seen, leader, leader), status.roleVersion()));
    }
    if (needsAccess(status)) {
      return List.of();
    }
    return members(seen, leader)
        .filter(node -> accessVersion(node).isPresent())
        .<Action.StandbyCall>map(
            node -> new Action.SetPrimaryAccess(addressee(seen, leader, node), Optional.empty()))
        .toList();
  }

  /**
   * Whether the cluster is a standby, the only role that may be promoted. A missing {@code
   * spec.replicaOf} is not enough, because a fenced cluster (a former primary whose standby has
   * taken over) lacks the field too. Promoting that cluster would create a second primary.
   */
  private static boolean mayBePromoted(StandbyStatus status) {
    return status.role().equals(StandbyStatus.STANDBY);
  }

  private static boolean needsAccess(StandbyStatus status) {
    return status.role().equals(StandbyStatus.PRIMARY)
        ? isFencingPending(status)
        : !status.role().equals(StandbyStatus.FENCED);
  }

  /**
   * Whether the former primary has yet to confirm that it accepts no more writes. Until it does,
   * the members keep calling it, so they still need its endpoints and credentials.
   */
  private static boolean isFencingPending(StandbyStatus status) {
    return status.promotion().filter(promotion -> !promotion.formerFenced()).isPresent();
  }

  /** The answering nodes that belong to the leader's cluster or may join it, the leader first. */
  private static Stream<NodeStatus> members(Observation seen, NodeStatus leader) {
    return seen.answering()
        .filter(node ->
            node.state().equals(NodeStatus.BLANK)
                || (node.state().equals(NodeStatus.ACTIVE)
                    && node.clusterId().equals(leader.clusterId())))
        .sorted(Comparator.comparing(node -> !node.member().equals(leader.member())));
  }

  private static boolean mayLead(DesiredState desired, NodeStatus leader, NodeStatus node) {
    return leader.configuration().configuration().isVoter(node.member().id())
        || desired.names().ordinal(node.member().name()).stream()
            .anyMatch(ordinal -> ordinal < desired.replicas());
  }

  private static Action.Addressee addressee(Observation seen, NodeStatus leader, NodeStatus node) {
    return new Action.Addressee(
        node.member().name(),
        seen.podOf(node.member().id()).flatMap(ObservedPod::address).orElse(""),
        leader.clusterId().orElseThrow(),
        leader.configuration().index());
  }

  private static Optional<Action.Hold> noAccess(Observation seen) {
    return seen.workload().primary().access()
            instanceof LookupResult.Unreachable<PrimaryAccess>(String why)
        ? Optional.of(Action.Hold.atRest(HoldReason.ACCESS_UNUSABLE, why))
        : Optional.empty();
  }

  private static boolean isPostponed(Observation seen, Action.StandbyCall call) {
    return failing(seen, call).filter(ObservedPrimary.Failure::postponed).isPresent();
  }

  private static Optional<ObservedPrimary.Failure> failing(
      Observation seen, Action.StandbyCall call) {
    return Optional.ofNullable(seen.workload().primary().failing().get(call.key()));
  }

  private static Optional<PrimaryAccess> access(Observation seen) {
    return seen.workload().primary().access().asOptional();
  }

  private static Optional<String> accessVersion(NodeStatus node) {
    return node.standby().flatMap(StandbyStatus::accessVersion);
  }

  private static StandbyStatus status(NodeStatus node) {
    return node.standby().orElse(StandbyStatus.ORDINARY);
  }
}
