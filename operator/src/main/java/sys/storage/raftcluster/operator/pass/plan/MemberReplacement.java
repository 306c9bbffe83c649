package sys.storage.raftcluster.operator.pass.plan;

import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.Observation;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;
import sys.storage.raftcluster.operator.pass.observe.ObservedReplica;
import sys.storage.raftcluster.operator.pass.reason.ProgressReason;

/**
 * Deletes the disk of one member, because a user requested it or because the member's claim is
 * lost. A member is identified by its name and by its incarnation, the id of its disk. The node on
 * the new, empty disk is therefore a new member, and {@link MembershipChange} swaps it for the old
 * one.
 *
 * <p>The operator first notes the disk's incarnation and claim UID ({@link Command}), so that the
 * request never affects a later disk of the same name. The replacement ends when no configuration
 * contains the old member. The note names one disk, so only one replacement runs at a time.
 *
 * <p>A pod on a Kubernetes node that is not ready is force-deleted. If only the kubelet hangs, the
 * old process runs on, and votes until the joint change removes it. Should it win an election
 * meanwhile, the operator reports {@code NoLeader} until a user stops the machine.
 */
final class MemberReplacement {

  private MemberReplacement() {}

  static Optional<Action> next(Situation situation) {
    Command command = command(situation);
    if (situation.desired().safetyMode() != SafetyMode.SAFE) {
      return command
          .pending()
          .map(_ -> refused("replacing a member requires safetyMode: safe; remove the annotation"));
    }
    return command
        .current()
        .flatMap(text -> ordered(situation, text))
        .or(() -> lostClaim(situation).map(voter -> bind(situation, voter)));
  }

  /**
   * Forgets completed requests only once the manifest without them is in effect. Until then, a
   * rollback may restore them.
   */
  static Action forgetIfSettled(DesiredState desired, Observation seen, Action planned) {
    Command command = desired.requests().replaceMember();
    boolean settled =
        planned instanceof Action.Settled
            && command.current().isEmpty()
            && !seen.workload().rollout().templatePending()
            && seen.workload().givenUp().isEmpty()
            && seen.readReplicas().size() == desired.readReplicas()
            && Stream.concat(
                    seen.pods().values().stream(),
                    seen.readReplicas().stream().map(ObservedReplica::pod))
                .allMatch(pod -> pod.ready() && !pod.outdated());
    return settled ? command.forget().orElse(planned) : planned;
  }

  private static Command command(Situation situation) {
    return situation.desired().requests().replaceMember();
  }

  private static Optional<Action> ordered(Situation situation, String text) {
    Optional<ReplacementRequest> parsed = ReplacementRequest.parse(text);
    if (parsed.isEmpty()) {
      return Optional.of(
          refused(
              "'%s' is not a member name such as %s: correct or remove the annotation"
                  .formatted(text, situation.desired().names().pod(0))));
    }
    ReplacementRequest request = parsed.get();
    return request.disk().isPresent()
        ? carryOut(situation, request.member(), request.disk().get())
            .map(step -> giveWay(situation, request.member(), step))
        : Optional.of(bind(situation, request.member()));
  }

  /**
   * A replacement goes on without a request, which a sync may have removed. Only if it has to wait
   * does it end, or yield to a more urgent one. That is how a user withdraws a request.
   */
  private static Action giveWay(Situation situation, String name, Action step) {
    if (!(step instanceof Action.Hold) || command(situation).pending().isPresent()) {
      return step;
    }
    if (Situation.named(onLostClaims(situation), name).isEmpty()) {
      return command(situation).withdraw();
    }
    return lostClaim(situation)
        .filter(voter -> !voter.name().equals(name))
        .map(voter -> bind(situation, voter))
        .orElse(step);
  }

  private static Action bind(Situation situation, String name) {
    return memberNamed(situation, name)
        .map(member -> bind(situation, member))
        .orElseGet(() ->
            refused(
                "%s is not a member; the members are %s: correct or remove the annotation"
                    .formatted(name, Situation.names(situation.configuration().members()))));
  }

  private static Action bind(Situation situation, MemberId member) {
    int ordinal = situation.desired().names().ordinal(member.name()).orElseThrow();
    Optional<String> claim =
        Optional.ofNullable(situation.seen().claims().get(ordinal))
            .filter(_ -> !hasLostItsDisk(situation, member))
            .map(ObservedClaim::uid);
    return command(situation)
        .begin(
            ReplacementRequest.text(member, claim),
            ProgressReason.REPLACEMENT_BEGINS,
            "replace the disk of %s (incarnation %s) with an empty one"
                .formatted(member.name(), member.incarnation()));
  }

  /**
   * Finds the member to replace by its name. If a voter and a learner share the name, returns the
   * voter, because the learner is already that voter's replacement.
   */
  private static Optional<MemberId> memberNamed(Situation situation, String name) {
    Configuration configuration = situation.configuration();
    return situation.desired().names().ordinal(name).isEmpty()
        ? Optional.empty()
        : Situation.named(configuration.voters(), name)
            .or(() -> Situation.named(configuration.learners(), name));
  }

  private static Optional<Action> carryOut(
      Situation situation, String name, ReplacementRequest.Disk disk) {
    var member = new MemberId(name, disk.incarnation());
    if (!situation.configuration().contains(member)) {
      return Optional.of(
          command(situation)
              .finish(
                  ProgressReason.MEMBER_REPLACED,
                  "%s with incarnation %s is no longer a member"
                      .formatted(name, disk.incarnation())));
    }
    int ordinal = situation.desired().names().ordinal(name).orElseThrow();
    ObservedClaim claim = situation.seen().claims().get(ordinal);
    Optional<Action> deletion =
        claim == null
            ? stop(situation, member, ordinal)
            : Optional.of(claim)
                .filter(found -> disk.claimUid().filter(found.uid()::equals).isPresent())
                .flatMap(
                    found -> deleteClaimThenPod(situation, found, "its member is being replaced"));
    return deletion.map(action -> objection(situation, member).orElse(action));
  }

  /** Deletes the pod of a member that still runs on a volume whose claim was force-deleted. */
  private static Optional<Action> stop(Situation situation, MemberId member, int ordinal) {
    return situation
        .seen()
        .node(ordinal)
        .filter(node -> node.member().id().equals(member))
        .flatMap(_ -> Optional.ofNullable(situation.seen().pods().get(ordinal)))
        .filter(pod -> !pod.terminating())
        .map(pod -> MemberPodLifecycle.deletePod(pod, "its claim is gone"));
  }

  /**
   * Deletes the claim and then its pod. In the opposite order, the next pod would reuse the disk.
   */
  static Optional<Action> deleteClaimThenPod(Situation situation, ObservedClaim claim, String why) {
    if (!claim.terminating()) {
      return Optional.of(new Action.DeleteClaim(claim.name(), claim.uid(), why));
    }
    ObservedPod pod = situation.seen().pods().get(claim.ordinal());
    if (pod != null && isOnLostNode(situation, claim)) {
      // No kubelet would confirm the deletion. No later pod can mount a terminating claim.
      return Optional.of(new Action.ForceDeletePod(pod.name(), pod.uid(), why));
    }
    return Optional.ofNullable(pod)
        .filter(_ -> claim.held())
        .map(holder -> MemberPodLifecycle.deletePod(holder, why));
  }

  /**
   * Returns the action that must come before the member's disk is deleted, which may be to wait. A
   * learner skips the checks that protect the majority, because it does not vote.
   */
  private static Optional<Action> objection(Situation situation, MemberId member) {
    if (!situation.configuration().isVoter(member)) {
      return retained(situation, member);
    }
    return anotherIsReplaced(situation, member)
        .or(() -> neededForMajority(situation, member))
        // Deleting a claim cannot be undone, so that advice follows the checks of the majority.
        .or(() -> retained(situation, member))
        .or(() -> ChangePreconditions.tooEarly(situation))
        .or(() -> handOver(situation, member));
  }

  private static Optional<Action> retained(Situation situation, MemberId member) {
    int ordinal = situation.desired().names().ordinal(member.name()).orElseThrow();
    ObservedClaim claim = situation.seen().claims().get(ordinal);
    return situation.desired().retainStorage() && claim != null && !claim.terminating()
        ? Optional.of(
            refused(
                ("retainStorage is true, so the operator does not delete claim %s: delete it"
                        + " yourself to continue the replacement")
                    .formatted(claim.name())))
        : Optional.empty();
  }

  private static Optional<Action> anotherIsReplaced(Situation situation, MemberId member) {
    return situation.configuration().voters().stream()
        .filter(other -> !other.equals(member))
        .filter(other -> hasLostItsDisk(situation, other))
        .findFirst()
        .map(other ->
            Action.Hold.asBefore(
                HoldReason.REPLACEMENT_DEFERRED,
                "%s will be replaced after %s, which already has an empty disk"
                    .formatted(member.name(), other.name())));
  }

  /**
   * Whether the member's pod now runs on a different disk. That is the case if a running node or a
   * learner has the member's name, but a different disk ID (incarnation).
   */
  private static boolean hasLostItsDisk(Situation situation, MemberId member) {
    return situation.seen().hasSuccessor(member)
        || Situation.named(situation.configuration().learners(), member.name())
            .filter(learner -> !learner.equals(member))
            .isPresent();
  }

  private static Optional<Action> neededForMajority(Situation situation, MemberId member) {
    var others = new TreeSet<>(situation.caughtUp());
    others.remove(member);
    SortedSet<MemberId> going = votersOn(situation, claim -> claim.lost() || claim.terminating());
    if (!going.contains(member)) {
      // Other voters whose claims are lost may vanish at any time, so they do not count towards the
      // majority. The exception is when this member's claim is lost too. Without that exception,
      // such voters could block each other's replacement forever.
      others.removeAll(going);
    }
    if (QuorumArithmetic.holds(situation.configuration(), others)) {
      return Optional.empty();
    }
    int voters = situation.configuration().voters().size();
    var missing = new TreeSet<>(situation.configuration().voters());
    missing.removeAll(others);
    missing.remove(member);
    return Optional.of(
        refused(
            missing.isEmpty()
                ? ("%s is one of %d voters, and the others do not form a majority: scale to %d"
                        + " first")
                    .formatted(member.name(), voters, 3)
                : ("the disk of %s is needed while %s is unhealthy or has lost its claim: without"
                        + " this disk, no majority of the %d voters remains; bring back the"
                        + " unhealthy members first, or remove the annotation")
                    .formatted(member.name(), Situation.names(missing), voters)));
  }

  static Optional<Action> handOver(Situation situation, MemberId member) {
    if (!situation.leader().member().id().equals(member)) {
      return Optional.empty();
    }
    return Optional.of(
        situation
            .transferTarget(situation.configuration().voters())
            .<Action>map(
                target -> new Action.TransferLeader(situation.addressee(), target, false, false))
            .orElseGet(() ->
                Action.Hold.asBefore(
                    HoldReason.NO_TRANSFER_TARGET,
                    ("the leader %s must be replaced, but no other voter has caught up with"
                            + " it yet")
                        .formatted(member.name()))));
  }

  /** The voter with a lost claim that is to be replaced first. */
  private static Optional<MemberId> lostClaim(Situation situation) {
    return onLostClaims(situation).stream()
        .min(
            // Replace an unhealthy member first, because it may never recover otherwise.
            Comparator.comparing((MemberId voter) -> situation.caughtUp().contains(voter))
                .thenComparing(voter -> situation.leader().member().id().equals(voter)));
  }

  /** Voters whose claim was deleted while their pod still uses it, or whose volume is gone. */
  private static SortedSet<MemberId> onLostClaims(Situation situation) {
    return votersOn(
        situation,
        claim ->
            claim.lost()
                || (claim.terminating() && (claim.held() || isOnLostNode(situation, claim))));
  }

  private static boolean isOnLostNode(Situation situation, ObservedClaim claim) {
    return situation
        .seen()
        .topology()
        .isOnLostNode(situation.desired().names().pod(claim.ordinal()));
  }

  private static SortedSet<MemberId> votersOn(Situation situation, Predicate<ObservedClaim> which) {
    return situation.seen().claims().values().stream()
        .filter(which)
        .flatMap(claim -> voterOn(situation, claim))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<MemberId> voterOn(Situation situation, ObservedClaim claim) {
    String name = situation.desired().names().pod(claim.ordinal());
    return Situation.named(situation.configuration().voters(), name)
        .filter(voter -> !hasLostItsDisk(situation, voter))
        .filter(_ -> hasPod(situation, name))
        .stream();
  }

  private static boolean hasPod(Situation situation, String name) {
    return situation.seen().pods().values().stream().map(ObservedPod::name).anyMatch(name::equals);
  }

  private static Action refused(String text) {
    return Action.Hold.asBefore(HoldReason.REPLACEMENT_REFUSED, text);
  }
}
