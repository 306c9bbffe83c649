package sys.storage.raftcluster.operator.pass.plan;

import java.time.Instant;
import java.util.Optional;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raftcluster.operator.pass.observe.LookupResult;
import sys.storage.raftcluster.operator.pass.observe.Observation;

/**
 * Chooses the next action. The rules are in groups, and the first group that has an action or a
 * reason to wait wins:
 *
 * <ol>
 *   <li>The cluster is paused: wait, but first remove any owner reference that would let Kubernetes
 *       garbage-collect a claim.
 *   <li>A member's release is too old: {@link OldMembers}.
 *   <li>{@link ObjectRules} keep the Kubernetes objects as the spec describes them.
 *   <li>{@link PodRules} give each member a pod that can start.
 *   <li>{@link QuorumRules} get the cluster a leader and a single set of voters, or hibernate it.
 *   <li>{@link ChangeRules} replace, add, remove and restart the members of such a cluster. In this
 *       group, a rule that waits lets a later one act.
 * </ol>
 *
 * <p>Five steps can then replace that choice, in this order:
 *
 * <ol>
 *   <li>{@link LastCopyGuard} keeps a volume that a recovery has left behind.
 *   <li>{@link MajorityGuard} turns it into a wait if it would cost the majority.
 *   <li>{@link PodRules#labelWhileIdle} uses a wait for the members to label a pod.
 *   <li>{@link MemoryFit#reported} reports a refused update if nothing else can be done.
 *   <li>{@link MemberReplacement#forgetIfSettled} clears a completed request.
 * </ol>
 *
 * <p>If the operator is killed at any point, its next instance resumes from what it observes.
 */
public final class Planner {

  private Planner() {}

  /** What to do next. Pure: the same arguments give the same action. */
  public static Action plan(DesiredState desired, Observation seen, Instant now) {
    if (desired.paused()) {
      return ClaimMaintenance.free(seen)
          .orElseGet(() ->
              Action.Hold.asBefore(
                  HoldReason.PAUSED,
                  "spec.paused is true: the operator changes nothing until it is set to"
                      + " false"));
    }
    return unpaused(desired, seen, now);
  }

  /** What to do next if the cluster is not paused, or what a pause holds back. */
  public static Action unpaused(DesiredState desired, Observation seen, Instant now) {
    Action planned = MemoryFit.reported(seen, firstRule(desired, seen, now));
    return MemberReplacement.forgetIfSettled(desired, seen, planned);
  }

  private static Action firstRule(DesiredState desired, Observation seen, Instant now) {
    Optional<Action> ofObjects =
        OldMembers.next(desired, seen, now).or(() -> ObjectRules.next(desired, seen, now));
    Action guarded =
        MajorityGuard.check(
            desired, seen, now, ofObjects.orElseGet(() -> members(desired, seen, now)));
    return ofObjects.isPresent() ? guarded : PodRules.labelWhileIdle(seen, guarded);
  }

  private static Action members(DesiredState desired, Observation seen, Instant now) {
    return PodRules.next(desired, seen, now)
        .or(() -> QuorumRules.startOrStop(desired, seen))
        .orElseGet(() ->
            switch (seen.leader()) {
              case LookupResult.Unreachable<NodeStatus>(String why) ->
                  QuorumRules.leaderless(desired, seen, now, why);
              case LookupResult.Value<NodeStatus>(NodeStatus leader) ->
                  led(new Situation(desired, seen, leader, now));
            });
  }

  private static Action led(Situation situation) {
    return LastCopyGuard.check(
        situation, QuorumRules.led(situation).orElseGet(() -> ChangeRules.next(situation)));
  }
}
