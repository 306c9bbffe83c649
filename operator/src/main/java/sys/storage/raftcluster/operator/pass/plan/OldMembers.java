package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/**
 * The only rules while a member runs a release that is too old for this operator. It would ignore
 * settings and lack calls, so the operator does no more than roll out another image, or stop all
 * members.
 */
final class OldMembers {

  private OldMembers() {}

  /** Returns the next action, or empty if no member that answers is too old. */
  static Optional<Action> next(DesiredState desired, Observation seen, Instant now) {
    List<String> old =
        seen.answering()
            .filter(node -> supports(node, level -> level < FeatureLevel.LOWEST))
            .map(node -> node.member().name())
            .toList();
    if (old.isEmpty()) {
      return Optional.empty();
    }
    boolean sameImage = old.stream().anyMatch(seen.workload().rollout().ofSpecImage()::contains);
    // A later member cannot join the old ones, so the update would wait for it for ever.
    boolean skipped =
        seen.answering().anyMatch(node -> supports(node, level -> level > FeatureLevel.LOWEST));
    Optional<Action> step =
        sameImage && !skipped && desired.replicas() > 0
            ? Optional.empty()
            : step(desired, seen, now);
    return step.filter(action -> !skipped || !(action instanceof Action.Hold))
        .or(() -> Optional.of(upgradeNeeded()));
  }

  private static boolean supports(NodeStatus node, IntPredicate highest) {
    return node.featureLevel().filter(it -> highest.test(it.highest())).isPresent();
  }

  private static Optional<Action> step(DesiredState desired, Observation seen, Instant now) {
    return ObjectRules.objects(desired, seen)
        .or(() -> PodRules.next(desired, seen, now))
        .or(() -> Hibernation.plan(desired, seen))
        .or(() ->
            seen.leader().asOptional().flatMap(it -> led(new Situation(desired, seen, it, now))));
  }

  private static Optional<Action> led(Situation situation) {
    return MembershipChange.finish(situation)
        .or(() -> Hibernation.plan(situation))
        .or(() -> RollingUpdate.next(situation));
  }

  /** The message names no member, so that it stays the same during an update. */
  private static Action upgradeNeeded() {
    return Action.Hold.asBefore(
        HoldReason.UPGRADE_NEEDED,
        "a member runs a release before %s: set spec.image to that release, and wait until the cluster is ready before any other change"
            .formatted(FeatureLevel.OLDEST_RELEASE));
  }
}
