package sys.storage.raftcluster.operator.pass.plan;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raftcluster.api.ReconfigStep;
import sys.storage.raftcluster.api.SafetyMode;
import sys.storage.raftcluster.operator.pass.observe.ObservedClaim;
import sys.storage.raftcluster.operator.pass.observe.ObservedPod;

/**
 * Changes the current voters into the desired ones. New members first join as learners. One joint
 * configuration then changes all voters at once. Once the cluster has entered the joint
 * configuration, the operator always completes the change.
 */
final class MembershipChange {

  private MembershipChange() {}

  /**
   * The next step of a change that can no longer be abandoned; empty if there is no such change.
   */
  static Optional<Action> finish(Situation situation) {
    Configuration configuration = situation.configuration();
    if (!situation.leader().configuration().committed()) {
      return Optional.of(
          Action.Hold.asBefore(
              HoldReason.WAITING_FOR_COMMIT,
              "configuration %d is not committed yet: it needs a majority of %s"
                  .formatted(
                      situation.leader().configuration().index(),
                      configuration.isJoint() ? "both the old and the new voters" : "the voters")));
    }
    if (configuration.isJoint()) {
      return Optional.of(new Action.CommitNew(situation.addressee()));
    }
    ReconfigStep shown = situation.seen().recorded().shownStep();
    SortedSet<MemberId> unaware = situation.unaware();
    boolean due =
        switch (shown) {
          case COMMIT_NEW, LEAVE_JOINT, UNSAFE_CONFIGURATION -> true;
          case NONE, ADD_LEARNER, CATCH_UP, LEADER_TRANSFER, ENTER_JOINT, UNSAFE_PEERS ->
              // LeaveJoint is also due if a node still reports outdated voters. Mode
              // unsafe-early-vote is the exception, because there the nodes learn the voters from
              // the operator and not from the log.
              !unaware.isEmpty() && !situation.goesByLists();
        };
    return due
        ? Optional.of(new Action.LeaveJoint(situation.addressee(), situation.removed(), unaware))
        : Optional.empty();
  }

  /** The next step towards the desired members; empty once they are reached. */
  static Optional<Action> next(Situation situation) {
    if (situation.goesByLists()) {
      return grow(situation)
          .or(() -> wipe(situation))
          .or(() -> UnsafeVoterListChange.next(situation));
    }
    return grow(situation)
        .or(() -> removeSurplusLearner(situation))
        .or(() -> wipe(situation))
        .or(() -> addLearner(situation))
        .or(() -> catchUp(situation))
        .or(() -> changeVoters(situation));
  }

  private static Optional<Action> grow(Situation situation) {
    int wanted = situation.desired().replicas();
    int replicas = situation.seen().workload().replicas().orElse(wanted);
    if (replicas >= wanted) {
      return Optional.empty();
    }
    return Optional.of(
        ChangePreconditions.tooEarly(situation)
            .orElseGet(() -> new Action.Scale(replicas, wanted)));
  }

  private static Optional<Action> removeSurplusLearner(Situation situation) {
    var surplus = new TreeSet<>(situation.configuration().learners());
    surplus.removeIf(situation::isReadReplica);
    for (MemberJoinState state : situation.desiredOrdinals()) {
      switch (state) {
        case MemberJoinState.Ready(int _, MemberId member) -> surplus.remove(member);
        case MemberJoinState.CatchingUp(int _, MemberId member, boolean _) ->
            surplus.remove(member);
        case MemberJoinState.Voting _,
            MemberJoinState.Blank _,
            MemberJoinState.Stale _,
            MemberJoinState.Foreign _,
            MemberJoinState.Absent _ -> {}
      }
    }
    return surplus.stream()
        .findFirst()
        .map(learner -> new Action.RemoveLearner(situation.addressee(), learner));
  }

  /**
   * Wipes a disk that holds the data of a removed member, so that a new member can join at its
   * ordinal. The claim is deleted before its pod, because the next pod would otherwise reuse the
   * disk.
   */
  private static Optional<Action> wipe(Situation situation) {
    for (MemberJoinState state : situation.desiredOrdinals()) {
      switch (state) {
        case MemberJoinState.Foreign(int ordinal, MemberId member) -> {
          return Optional.of(
              Action.Hold.atRest(
                  HoldReason.FOREIGN_DATA,
                  ("%s holds data of another Raft cluster: delete claim %s and the pod so that a"
                          + " new member can join")
                      .formatted(member.name(), situation.desired().names().claim(ordinal))));
        }
        case MemberJoinState.Stale(int ordinal, MemberId member) -> {
          return Optional.of(wipe(situation, ordinal, member));
        }
        case MemberJoinState.Voting _,
            MemberJoinState.Ready _,
            MemberJoinState.CatchingUp _,
            MemberJoinState.Blank _,
            MemberJoinState.Absent _ -> {}
      }
    }
    return Optional.empty();
  }

  private static Action wipe(Situation situation, int ordinal, MemberId member) {
    String claimName = situation.desired().names().claim(ordinal);
    if (situation.desired().retainStorage()) {
      return Action.Hold.atRest(
          HoldReason.STALE_CLAIM_RETAINED,
          "claim %s holds the data of a removed member and retainStorage is true: delete the claim and pod %s to let a new member join"
              .formatted(claimName, member.name()));
    }
    ObservedClaim claim = situation.seen().claims().get(ordinal);
    ObservedPod pod = situation.seen().pods().get(ordinal);
    if (claim != null && !claim.terminating()) {
      return new Action.DeleteClaim(
          claim.name(), claim.uid(), "it holds the data of a member that was removed");
    }
    if (pod != null && !pod.terminating()) {
      return MemberPodLifecycle.deletePod(pod, "its claim is being replaced");
    }
    return Action.Hold.asBefore(
        HoldReason.WAITING_FOR_PODS,
        "%s is being replaced with an empty disk".formatted(member.name()));
  }

  private static Optional<Action> addLearner(Situation situation) {
    long catchingUp =
        situation.desiredOrdinals().stream()
            .filter(state -> state instanceof MemberJoinState.CatchingUp)
            .count();
    if (catchingUp >= situation.desired().maxParallel()) {
      return Optional.empty();
    }
    return situation.desiredOrdinals().stream()
        .<MemberId>mapMulti((state, blank) -> {
          if (state instanceof MemberJoinState.Blank(int _, MemberId member)) {
            blank.accept(member);
          }
        })
        .findFirst()
        .map(member ->
            ChangePreconditions.tooEarly(situation)
                .orElseGet(() ->
                    new Action.AddLearner(
                        situation.addressee(), member, situation.startsChange())));
  }

  private static Optional<Action> catchUp(Situation situation) {
    var learners = new TreeSet<MemberId>();
    for (MemberJoinState state : situation.desiredOrdinals()) {
      if (state instanceof MemberJoinState.CatchingUp(int _, MemberId member, boolean active)
          && active) {
        learners.add(member);
      }
    }
    return learners.isEmpty()
        ? Optional.empty()
        : Optional.of(new Action.CatchUp(situation.addressee(), learners));
  }

  private static Optional<Action> changeVoters(Situation situation) {
    SortedSet<MemberId> voters = situation.configuration().voters();
    SortedSet<MemberId> next = NextVoters.of(situation);
    if (next.equals(voters)) {
      return NextVoters.missing(situation)
          .map(text -> Action.Hold.asBefore(HoldReason.WAITING_FOR_PODS, text));
    }
    return Optional.of(
        UpdateOrder.updateFirst(situation)
            .or(() ->
                ChangePreconditions.refused(situation, next, situation.configuration().learners()))
            .or(() -> ChangePreconditions.tooEarly(situation))
            .or(() -> confirmCaughtUp(situation, next))
            .or(() -> ChangePreconditions.transferLeader(situation, next))
            .or(() -> ChangePreconditions.limitDisruption(situation, next))
            .orElseGet(() -> towards(situation, next)));
  }

  private static Action towards(Situation situation, SortedSet<MemberId> next) {
    boolean skipsJoint =
        situation.desired().safetyMode() == SafetyMode.UNSAFE_NO_JOINT
            && !situation.isBootstrapping();
    return skipsJoint
        ? new Action.UnsafeConfiguration(situation.addressee(), next, situation.startsChange())
        : new Action.EnterJoint(situation.addressee(), next, situation.startsChange());
  }

  /**
   * Runs a catch-up step before any learner is promoted, unless the status shows that catch-up is
   * already the current step. Learners that seem to have caught up go through this step too.
   */
  private static Optional<Action> confirmCaughtUp(Situation situation, SortedSet<MemberId> next) {
    var learners = new TreeSet<>(next);
    learners.retainAll(situation.configuration().learners());
    return learners.isEmpty() || situation.seen().recorded().shownStep() == ReconfigStep.CATCH_UP
        ? Optional.empty()
        : Optional.of(new Action.CatchUp(situation.addressee(), learners));
  }
}
