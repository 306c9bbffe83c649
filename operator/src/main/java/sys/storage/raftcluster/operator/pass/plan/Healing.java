package sys.storage.raftcluster.operator.pass.plan;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.Annotations;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.KubernetesNode;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedVolume;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;

/**
 * Gives up the claim of a member whose volume is lost. With {@code spec.healing}, also that of any
 * other stranded member, and of a voter that has a better place. {@link MemberReplacement} and
 * {@link MembershipChange} then treat it like any deleted claim.
 *
 * <p>Each pass decides anew, so a member that returns before its claim is deleted keeps its disk.
 *
 * <p>The scheduler chooses the new member's node. This class predicts that choice from readiness,
 * cordons, taints and required node affinity, but not from free capacity, pod affinity or spread
 * constraints. A replacement may therefore not help, and is then not repeated. If the operator may
 * not read Nodes, nothing heals.
 */
public final class Healing {

  /** What the operator does about a fault. */
  public sealed interface Decision {

    /** The next step of the replacement. */
    record Proceed(Action action) implements Decision {}

    /**
     * @param why a clause for the status
     */
    record Wait(String why) implements Decision {}
  }

  private static final Decision OFF =
      new Decision.Wait("spec.healing would let the operator do that");

  /** How long the kubelet of a deleted Node may take to register again, with its disks. */
  private static final Duration REGISTRATION = Duration.ofMinutes(3);

  private Healing() {}

  /** The next step in the replacement of a stranded member. */
  static Optional<Action> rescue(Situation situation) {
    return StrandedMember.first(situation).flatMap(member -> action(ofStranded(situation, member)));
  }

  /** The next step towards a better spread. Only for a cluster that is otherwise settled. */
  static Optional<Action> rebalance(Situation situation) {
    return action(ofCrowding(situation)).or(() -> end(situation));
  }

  /** Decides on a stranded member. */
  public static Decision ofStranded(Situation situation, StrandedMember member) {
    Optional<Duration> delay =
        delay(situation)
            .or(() -> Optional.of(REGISTRATION).filter(_ -> isLostForGood(situation, member)));
    if (delay.isEmpty()) {
      return OFF;
    }
    if (member.since().isPresent() && !member.claim().terminating()) {
      Instant due = member.since().get().plus(delay.get());
      if (situation.now().isBefore(due)) {
        return new Decision.Wait("healing begins at " + due);
      }
      // The disk may still return, so it is kept unless a new member has somewhere to go.
      if (!hasSpareNode(situation, member.name())) {
        return new Decision.Wait("healing waits for a spare Kubernetes node");
      }
    }
    Optional<Instant> awaited = hostAwaitedUntil(situation, member, delay.get());
    if (awaited.isPresent()) {
      return new Decision.Wait(
          "healing waits until %s for that node to register again, or for a spare one"
              .formatted(awaited.get()));
    }
    var attempt = new HealingAttempt(member.name() + "@" + member.place(), 1, member.claim().uid());
    return replace(situation, member.claim(), attempt, member.cause());
  }

  /** A lost volume never returns, and a second failure could cost the cluster its majority. */
  private static boolean isLostForGood(Situation situation, StrandedMember member) {
    return member.since().isEmpty() && situation.desired().safetyMode() == SafetyMode.SAFE;
  }

  /**
   * Returns until when healing waits for a deleted host to register again. Healing waits only while
   * there is no spare node. The wait is limited, because an autoscaler adds no node for a pod that
   * is tied to a deleted one.
   */
  private static Optional<Instant> hostAwaitedUntil(
      Situation situation, StrandedMember member, Duration delay) {
    return Optional.of(member.claim())
        .filter(claim -> !claim.terminating() && !claim.lost())
        .flatMap(situation.seen().topology()::volumeOf)
        .flatMap(ObservedVolume::hostMissingSince)
        .map(since -> since.plus(Collections.min(List.of(delay, REGISTRATION))))
        .map(end -> end.truncatedTo(ChronoUnit.SECONDS))
        .filter(end -> situation.now().isBefore(end) && !hasSpareNode(situation, member.name()));
  }

  /** Decides on a Kubernetes node or zone that holds too many voters. */
  public static Decision ofCrowding(Situation situation) {
    Optional<Duration> delay = delay(situation);
    if (delay.isEmpty()) {
      return OFF;
    }
    if (!isCalm(situation)) {
      return new Decision.Wait(
          "healing waits until all voters are healthy and on uncordoned nodes");
    }
    return claimToMove(situation, delay.get())
        .map(claim ->
            replace(
                situation,
                claim,
                new HealingAttempt("crowding", spread(situation).crowding(), claim.uid()),
                "too many voters share one Kubernetes node or zone"))
        .orElseGet(() ->
            new Decision.Wait(
                "healing waits for a better Kubernetes node that has been ready for %d s"
                    .formatted(delay.get().toSeconds())));
  }

  /** Returns a voter whose pod can go to a better Kubernetes node together with its volume. */
  public static Optional<String> podToMove(Situation situation) {
    Spread spread = spread(situation);
    return spread.nodes().keySet().stream()
        .filter(voter ->
            nodesOfVolume(situation, voter)
                .anyMatch(node -> spread.with(voter, node).crowding() < spread.crowding()))
        .min(Comparator.comparing(situation.leader().member().name()::equals));
  }

  /** Returns the Kubernetes nodes that accept a member, and can mount its volume. */
  public static Stream<KubernetesNode> nodesOfVolume(Situation situation, String member) {
    Set<String> places =
        Optional.ofNullable(
                situation
                    .seen()
                    .claims()
                    .get(situation.desired().names().ordinal(member).orElseThrow()))
            .flatMap(situation.seen().topology()::volumeOf)
            .map(ObservedVolume::nodes)
            .orElse(Set.of());
    return openNodes(situation).filter(node -> places.contains(node.name()));
  }

  private static Decision replace(
      Situation situation, ObservedClaim claim, HealingAttempt attempt, String cause) {
    String name = situation.desired().names().pod(claim.ordinal());
    if (!othersAreHealthy(situation, name)) {
      return new Decision.Wait("healing waits until all other voters are healthy and a majority");
    }
    if (claim.terminating()) {
      return MemberReplacement.deleteClaimThenPod(situation, claim, cause)
          .<Decision>map(Decision.Proceed::new)
          .orElseGet(() ->
              new Decision.Wait("healing waits until claim %s is gone".formatted(claim.name())));
    }
    if (claim.inherited()) {
      return new Decision.Wait("healing keeps a claim that is older than the RaftCluster");
    }
    Optional<HealingAttempt> recorded =
        situation.desired().requests().healing().flatMap(HealingAttempt::parse);
    if (recorded.filter(earlier -> attempt.repeats(earlier, situation.seen())).isPresent()) {
      return new Decision.Wait(
          ("an automatic replacement did not help: check the scheduling rules and the storage"
                  + " class, then remove the annotation %s to allow another")
              .formatted(Annotations.HEALING));
    }
    if (ChangePreconditions.tooEarly(situation).isPresent()) {
      return new Decision.Wait("healing waits until spec.reconfig allows the next change");
    }
    return recorded.equals(Optional.of(attempt))
        ? deleteClaim(situation, claim, cause)
        : new Decision.Proceed(
            new Action.Annotate(
                Annotations.HEALING,
                Optional.of(attempt.text()),
                ProgressReason.HEALING_BEGINS,
                "replace %s: %s".formatted(name, cause)));
  }

  private static Decision deleteClaim(Situation situation, ObservedClaim claim, String cause) {
    return ClaimMaintenance.discardClaim(situation, claim, cause)
        .<Decision>map(Decision.Proceed::new)
        .orElseGet(() -> new Decision.Wait("healing cannot find the volume to retain"));
  }

  /**
   * Removes the record once nothing is left to heal, so that a later fault gets its own attempt.
   */
  private static Optional<Action> end(Situation situation) {
    return situation
        .desired()
        .requests()
        .healing()
        .filter(_ -> isCalm(situation))
        .filter(_ -> delay(situation).flatMap(delay -> claimToMove(situation, delay)).isEmpty())
        .map(_ ->
            new Action.Annotate(
                Annotations.HEALING,
                Optional.empty(),
                ProgressReason.HEALING_ENDS,
                "all voters are healthy, and none is to be moved"));
  }

  /** The claim of the follower whose move lowers the crowding most; empty if no move lowers it. */
  private static Optional<ObservedClaim> claimToMove(Situation situation, Duration delay) {
    Spread spread = spread(situation);
    if (spread.crowding() == 0) {
      return Optional.empty();
    }
    // The image may not run on another platform, and a healthy disk is too much to pay for a try.
    List<String> proven = spread.nodes().values().stream().map(KubernetesNode::platform).toList();
    List<KubernetesNode> targets =
        openNodes(situation)
            .filter(node -> proven.contains(node.platform()))
            .filter(node -> !node.since().plus(delay).isAfter(situation.now()))
            .toList();
    ToIntFunction<String> afterMove =
        voter ->
            targets.stream()
                .mapToInt(node -> spread.with(voter, node).crowding())
                .min()
                .orElse(Integer.MAX_VALUE);
    return spread.nodes().keySet().stream()
        .filter(voter -> !voter.equals(situation.leader().member().name()))
        .min(Comparator.comparingInt(afterMove))
        .filter(voter -> afterMove.applyAsInt(voter) < spread.crowding())
        .map(voter -> situation.desired().names().ordinal(voter).orElseThrow())
        .map(ordinal -> situation.seen().claims().get(ordinal));
  }

  /** Whether a node can take the member without holding more voters than the cluster can lose. */
  private static boolean hasSpareNode(Situation situation, String member) {
    var others = new TreeMap<>(spread(situation).nodes());
    others.remove(member);
    int limit = Math.max(1, QuorumArithmetic.maxUnavailable(situation.desired().replicas()));
    return openNodes(situation)
        .anyMatch(node -> Collections.frequency(others.values(), node) < limit);
  }

  private static boolean othersAreHealthy(Situation situation, String member) {
    var others = new TreeSet<>(situation.configuration().voters());
    others.removeIf(voter -> voter.name().equals(member));
    return others.stream().allMatch(voter -> isHealthy(situation, voter))
        && QuorumArithmetic.holds(situation.configuration(), others);
  }

  /** Whether all voters are healthy, and no drain is about to evict one of them. */
  private static boolean isCalm(Situation situation) {
    return situation.configuration().voters().stream()
        .allMatch(voter ->
            isHealthy(situation, voter)
                && !situation.seen().topology().isOnLeavingNode(voter.name()));
  }

  private static boolean isHealthy(Situation situation, MemberId voter) {
    return situation.isHealthy(voter)
        && situation
            .seen()
            .topology()
            .nodeOf(voter.name())
            .filter(KubernetesNode::ready)
            .isPresent();
  }

  private static Stream<KubernetesNode> openNodes(Situation situation) {
    return situation.seen().topology().nodes().values().stream()
        .filter(KubernetesNode::acceptsMembers);
  }

  private static Spread spread(Situation situation) {
    Set<MemberId> voters = situation.configuration().voters();
    return Spread.of(situation.seen(), voters, voters);
  }

  private static Optional<Duration> delay(Situation situation) {
    return situation
        .desired()
        .healAfter()
        .filter(_ -> situation.desired().safetyMode() == SafetyMode.SAFE);
  }

  private static Optional<Action> action(Decision decision) {
    return decision instanceof Decision.Proceed(Action action)
        ? Optional.of(action)
        : Optional.empty();
  }
}
