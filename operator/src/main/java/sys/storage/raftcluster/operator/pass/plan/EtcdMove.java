package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.admin.StandbyStatus.Copying;
import sys.storage.raft.client.admin.StandbyStatus.EtcdSwitch;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/**
 * The rules that {@link StandbyTransition} adds if the primary is an etcd. The promotion is then
 * called the <em>switch</em>. It stops etcd's writes with an alarm, which only running members take
 * back.
 */
public final class EtcdMove {

  private EtcdMove() {}

  /** Whether the leader reports a switch that is neither complete nor completely undone. */
  public static boolean isSwitching(Observation seen) {
    return status(seen)
        .filter(it ->
            it.copying()
                .flatMap(Copying::etcd)
                .filter(etcd -> isPromoting(it) || !etcd.step().equals(EtcdSwitch.NONE))
                .isPresent())
        .isPresent();
  }

  /**
   * Returns the call that undoes a switch. It needs no Secret, because the leader has an access.
   */
  public static Optional<Action.Follow> undo(Observation seen) {
    return status(seen)
        .filter(it -> isPromoting(it) && it.accessVersion().isPresent())
        .filter(_ -> isSwitching(seen) || isAsked(seen))
        .flatMap(_ -> StandbyTransition.leader(seen))
        .map(leader -> StandbyTransition.follow(seen, leader));
  }

  /**
   * Returns the annotation's code, if the leader waits for it. An undo goes first, because a
   * confirmation could complete the switch.
   */
  static Optional<String> confirmedCode(DesiredState desired, Observation seen) {
    return status(seen)
        .filter(it -> !(desired.standby() && isPromoting(it)))
        .flatMap(StandbyStatus::copying)
        .flatMap(it -> it.takeover().or(() -> it.etcd().flatMap(EtcdSwitch::confirmation)))
        .filter(it -> !it.received())
        .map(StandbyStatus.Confirmation::code)
        .filter(code -> desired.requests().confirm().equals(Optional.of(code)));
  }

  /** Whether the spec names an etcd, and its Secret is usable. */
  static boolean isAsked(Observation seen) {
    return seen.workload()
        .primary()
        .access()
        .asOptional()
        .filter(PrimaryAccess::leadsToEtcd)
        .isPresent();
  }

  /** Keeps a late undo or an old manifest from making the only remaining store read-only. */
  static Optional<Action.Hold> refusal(Observation seen) {
    return StandbyTransition.leader(seen)
        .filter(leader -> isAsked(seen) && hasOwnData(leader))
        .map(_ ->
            Action.Hold.atRest(
                HoldReason.CANNOT_FOLLOW_ETCD,
                "the cluster has already taken over, or has data of its own, so it does not follow etcd: remove spec.replicaOf. To return to etcd, use raft-node export"));
  }

  /** Keeps the members running while etcd may depend on them to get its writes back. */
  static Optional<Action> beforeHibernation(Observation seen) {
    return isSwitching(seen)
        ? Optional.of(
            Action.Hold.atRest(
                HoldReason.HIBERNATION_REFUSED,
                "etcd may refuse writes until the switch is complete or undone: finish it, or set spec.replicaOf again while etcd runs"))
        : Optional.empty();
  }

  private static boolean hasOwnData(NodeStatus leader) {
    StandbyStatus status = leader.standby().orElse(StandbyStatus.ORDINARY);
    boolean copies = status.role().equals(StandbyStatus.STANDBY) || isPromoting(status);
    return !copies && (status.promotion().isPresent() || leader.revision() > 0);
  }

  private static boolean isPromoting(StandbyStatus status) {
    return status.role().equals(StandbyStatus.PROMOTING);
  }

  private static Optional<StandbyStatus> status(Observation seen) {
    return StandbyTransition.leader(seen).flatMap(NodeStatus::standby);
  }
}
