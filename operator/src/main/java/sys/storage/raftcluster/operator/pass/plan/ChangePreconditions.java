package sys.storage.raftcluster.operator.pass.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.operator.pass.observe.RecordedStatus;

/**
 * The preconditions for changing the voters. Each method returns an {@link Action.Hold} or the
 * action that must come first, or empty if the change may begin.
 */
final class ChangePreconditions {

  private ChangePreconditions() {}

  /**
   * Refuses a change after which the healthy voters would not be a majority.
   *
   * @param others members that count as healthy even if the leader has not heard from them
   */
  static Optional<Action> refused(
      Situation situation, SortedSet<MemberId> next, Collection<MemberId> others) {
    var healthy = new TreeSet<>(situation.live());
    next.stream().filter(others::contains).forEach(healthy::add);
    healthy.removeIf(member -> MemberPodLifecycle.isLosingItsDisk(situation.seen(), member));
    if (QuorumArithmetic.holds(next, healthy)) {
      return Optional.empty();
    }
    var dead = new TreeSet<>(next);
    dead.removeAll(healthy);
    return Optional.of(
        Action.Hold.atRest(
            HoldReason.SCALE_IN_REFUSED,
            ("changing the voters to %s would lose the majority because of unhealthy members"
                    + " (%s): bring them back, or set replicas back to %d")
                .formatted(
                    Situation.names(next),
                    Situation.names(dead),
                    situation.configuration().voters().size())));
  }

  /** Tightens the disruption budget first, if the next configuration tolerates fewer evictions. */
  static Optional<Action> limitDisruption(Situation situation, SortedSet<MemberId> next) {
    Configuration before = situation.configuration();
    Configuration after =
        situation.goesByLists()
            ? Configuration.of(next)
            : new Configuration(next, before.voters(), new TreeSet<>(), new TreeSet<>());
    return Evictions.restrictFor(situation, after);
  }

  /**
   * Transfers leadership before the leader is removed. The target is the remaining voter with the
   * longest log. If all voters of the next configuration are new, there is no target yet, so the
   * leader completes the change and then steps down.
   *
   * <p>Other operators had bugs here: tidb-operator hard-coded the target (issue #3341), and the
   * CoreOS etcd-operator did not transfer leadership at all (issue #1191).
   */
  static Optional<Action> transferLeader(Situation situation, SortedSet<MemberId> next) {
    var staying = new TreeSet<>(next);
    staying.retainAll(situation.live());
    if (next.contains(situation.leader().member().id()) || staying.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        situation
            .transferTarget(next)
            .<Action>map(target ->
                new Action.TransferLeader(
                    situation.addressee(), target, true, situation.startsChange()))
            .orElseGet(() ->
                Action.Hold.asBefore(
                    HoldReason.NO_TRANSFER_TARGET,
                    ("the leader %s must be removed, but no remaining voter has caught up"
                            + " with it yet")
                        .formatted(situation.leader().member().name()))));
  }

  /** Applies the rate limit, which delays the start of a change but never its later steps. */
  static Optional<Action> tooEarly(Situation situation) {
    if (situation.changeUnderWay()) {
      return Optional.empty();
    }
    RecordedStatus recorded = situation.seen().recorded();
    Duration interval = situation.desired().startInterval();
    Duration cooldown = situation.desired().cooldown();
    return Stream.of(
            after(situation, recorded.lastStart(), interval),
            after(situation, recorded.lastEnd(), cooldown),
            // Earlier releases recorded only the start.
            after(situation, recorded.lastStart(), cooldown))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .filter(time -> time.isAfter(situation.now()))
        .map(time ->
            Action.Hold.atRest(
                HoldReason.RATE_LIMITED,
                ("the next membership change starts at %s: spec.reconfig allows one every %d s,"
                        + " and none within %d s after the last has ended")
                    .formatted(time, Math.max(1, interval.toSeconds()), cooldown.toSeconds())));
  }

  /**
   * Returns the end of the delay. A recorded time in the future came from a wrong clock, and must
   * not block changes.
   */
  private static Optional<Instant> after(
      Situation situation, Optional<Instant> recorded, Duration delay) {
    return recorded.filter(time -> !time.isAfter(situation.now())).map(time -> time.plus(delay));
  }
}
