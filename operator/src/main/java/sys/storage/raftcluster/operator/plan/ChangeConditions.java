package sys.storage.raftcluster.operator.plan;

import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * What has to be true, or to be done, before the voters change. Each method returns the action that
 * comes first, or nothing where the change may begin.
 */
final class ChangeConditions {

  private ChangeConditions() {}

  /**
   * @param others whom the leader need not have heard from
   */
  static Optional<Action> refused(
      Situation situation, SortedSet<MemberId> next, Collection<MemberId> others) {
    var healthy = new TreeSet<>(situation.live());
    next.stream().filter(others::contains).forEach(healthy::add);
    if (QuorumArithmetic.holds(next, healthy)) {
      return Optional.empty();
    }
    var dead = new TreeSet<>(next);
    dead.removeAll(healthy);
    return Optional.of(
        Action.Hold.atRest(
            Reason.SCALE_IN_REFUSED,
            ("changing the voters to %s would lose the majority because of unhealthy members"
                    + " (%s): bring them back, or set replicas back to %d")
                .formatted(
                    Situation.names(next),
                    Situation.names(dead),
                    situation.configuration().voters().size())));
  }

  /** Eviction must respect the smaller majority before the joint configuration begins. */
  static Optional<Action> limitDisruption(Situation situation, SortedSet<MemberId> next) {
    Configuration before = situation.configuration();
    Configuration after =
        situation.goesByLists()
            ? Configuration.of(next)
            : new Configuration(next, before.voters(), new TreeSet<>(), new TreeSet<>());
    int allowed =
        Math.min(QuorumArithmetic.maxUnavailable(before), QuorumArithmetic.maxUnavailable(after));
    return situation
        .seen()
        .workload()
        .maxUnavailable()
        .filter(current -> current > allowed)
        .map(_ -> new Action.LimitDisruption(allowed));
  }

  /**
   * A leader that is to go hands over first, to the voter that stays and holds most of the log
   * (tidb-operator #3341 had the transferee hard-wired; coreos etcd-operator #1191 had none). Where
   * every voter that stays is new, the leader sees the change through and steps down with it.
   */
  static Optional<Action> transferLeader(Situation situation, SortedSet<MemberId> next) {
    var staying = new TreeSet<>(next);
    staying.retainAll(situation.live());
    if (next.contains(situation.leader().member().id()) || staying.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        situation
            .heir(next)
            .<Action>map(
                target ->
                    new Action.TransferLeader(
                        situation.addressee(), target, true, situation.startsChange()))
            .orElseGet(
                () ->
                    Action.Hold.asBefore(
                        Reason.NO_TRANSFER_TARGET,
                        ("the leader %s must be removed, but no remaining voter has caught up"
                                + " with it yet")
                            .formatted(situation.leader().member().name()))));
  }

  /** The rate limit holds back the start of a change, never the rest of one. */
  static Optional<Action> tooEarly(Situation situation) {
    if (situation.changeUnderWay()) {
      return Optional.empty();
    }
    Optional<Instant> next =
        situation
            .seen()
            .recorded()
            .lastStart()
            // A stamp of the future is that of a clock that was wrong.
            .filter(last -> !last.isAfter(situation.now()))
            .map(last -> last.plus(situation.desired().startInterval()));
    return next.filter(time -> time.isAfter(situation.now()))
        .map(
            time ->
                Action.Hold.atRest(
                    Reason.RATE_LIMITED,
                    "the next membership change starts at %s: spec.reconfig allows one every %d s"
                        .formatted(
                            time, Math.max(1, situation.desired().startInterval().toSeconds()))));
  }
}
