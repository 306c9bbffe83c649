package sys.storage.raftcluster.operator.mutant;

import static sys.storage.harness.mutation.Mutant.killedBy;
import static sys.storage.harness.mutation.Mutant.mutant;

import java.util.List;
import java.util.Optional;
import sys.storage.harness.mutation.Edit;
import sys.storage.harness.mutation.Edit.CallGives;
import sys.storage.harness.mutation.Edit.CallReplaced;
import sys.storage.harness.mutation.Edit.CallsInstead;
import sys.storage.harness.mutation.Edit.ConstantIs;
import sys.storage.harness.mutation.Edit.Returns;
import sys.storage.harness.mutation.Mutant;
import sys.storage.harness.mutation.Mutant.Change;

/** What operators have got wrong, each with the rule that it breaks. */
final class PlannerMutants {

  private PlannerMutants() {}

  static Change in(String target, Edit... edits) {
    return new Change("sys.storage.raftcluster.operator." + target, List.of(edits));
  }

  /** The guard would hold back what a broken rule asks for. */
  private static Change withoutGuard() {
    return in("pass.plan.MajorityGuard", new Returns("isNeeded", false));
  }

  /** The mutants that a repeated sync reveals. */
  static List<Mutant> ofSyncs() {
    return List.of(
        mutant(
            "a completed command is removed although a manifest declares it",
            "The next sync brings it back, and another disk is deleted.",
            killedBy("SyncsChangeNoOutcome"),
            in("pass.plan.Command", new Returns("mayReturn", false))),
        mutant(
            "a needless recovery in a manifest never expires",
            "It splits the cluster at the next passing outage.",
            killedBy("SyncsChangeNoOutcome"),
            in("pass.plan.QuorumLossRecovery", new Returns("expires", false))));
  }

  /** The mutants that only a change of role can reveal. */
  static List<Mutant> ofStandbys() {
    return List.of(
        mutant(
            "a standby takes over from a silent primary by default",
            "A primary that is only cut off goes on accepting writes.",
            killedBy("TakeoversAreConfirmed"),
            in("pass.observe.PrimarySecret", new CallReplaced("access", "promotion", "automatic"))),
        mutant(
            "a takeover is confirmed without the annotation",
            "The same, because no person has looked at the primary.",
            killedBy("TakeoversAreConfirmed"),
            in("pass.plan.EtcdMove", new CallGives("confirmedCode", "equals", true))),
        mutant(
            "a fenced cluster is promoted",
            "It has no replicaOf either, and would become a second primary.",
            killedBy("FencedStaysFenced"),
            in(
                "pass.plan.StandbyTransition",
                new CallReplaced("mayBePromoted", "equals", "isOrIsFenced"))),
        mutant(
            "the access is deleted while fencing is pending",
            "No member could tell the former primary to stop accepting writes.",
            killedBy("AccessStaysUntilFenced"),
            in("pass.plan.StandbyTransition", new Returns("isFencingPending", false))),
        mutant(
            "a late undo makes the cluster follow etcd again",
            "etcd is gone, so no store would accept writes.",
            killedBy("SwitchIsFinal"),
            in("pass.plan.EtcdMove", new Returns("hasOwnData", false))),
        mutant(
            "the access changes before a switch is undone",
            "An access that forces would complete the switch.",
            killedBy("UndoPrecedesAccess"),
            in("pass.plan.EtcdMove", new Returns("isPromoting", false))));
  }

  /** The mutants that a move of storage reveals. */
  static List<Mutant> ofStorage() {
    return List.of(
        mutant(
            "a member moves while another is unhealthy",
            "The second of three voters loses its disk.",
            killedBy("StorageMovesKeepMajorities"),
            in("pass.plan.StorageMove", new Returns("unhealthyVoters", Optional.empty())),
            withoutGuard()),
        mutant(
            "volumes are replaced without permission",
            "A typing error that names another class deletes every disk.",
            killedBy("MembersKeepTheirClaims"),
            in("pass.plan.StorageMove", new Returns("notPermitted", Optional.empty()))));
  }

  /** The mutants that failing Kubernetes nodes and zones reveal. */
  static List<Mutant> ofNodes() {
    return List.of(
        mutant(
            "a recovery deletes the former members' volumes",
            "Their machines may return with the only copies of acknowledged writes.",
            killedBy("LastCopiesStay"),
            in("pass.plan.LastCopyGuard", new Returns("hasVolume", false))),
        mutant(
            "the budget trusts the readiness of pods",
            "The pod of a dead node stays ready, so a drain takes the second of three voters.",
            killedBy("EvictionsKeepMajorities"),
            in("pass.plan.Evictions", new Returns("countsAsAvailable", false))),
        mutant(
            "a new cluster is forced while the Service selects all pods",
            "The former majority may return before the operator's next pass.",
            killedBy("ServiceSelectsOneCluster"),
            in("pass.plan.FormerMembers", new Returns("exclude", Optional.empty()))),
        mutant(
            "the Service selects all pods as soon as the new cluster has a leader",
            "The former members still have their disks.",
            killedBy("ServiceSelectsOneCluster"),
            in("pass.plan.FormerMembers", new Returns("mayRun", false))),
        mutant(
            "a leader in a terminating pod is ignored",
            "Its kubelet may hang, and no change is possible without a leader.",
            killedBy("TerminatingLeadersAreFound"),
            in("pass.observe.NodeObserver", new CallGives("usable", "isLeader", false))),
        mutant(
            "the condition on placement ignores zones",
            "Two voters on different nodes may fail with one zone.",
            killedBy("FaultToleranceIsTrue"),
            in("pass.plan.Spread", new CallsInstead("survives", "fullestZone", "fullestNode"))),
        mutant(
            "the condition on placement counts silent voters",
            "A cluster that has lost one of three voters survives no further loss.",
            killedBy("FaultToleranceIsTrue"),
            in("pass.plan.Spread", new CallGives("of", "contains", true))),
        mutant(
            "healing does not ask for a majority",
            "The other one of two voters is healthy, but cannot replace its peer.",
            killedBy("HealingKeepsMajorities"),
            in("pass.plan.Healing", new CallGives("othersAreHealthy", "holds", true)),
            withoutGuard()),
        mutant(
            "healing ignores the health of the other voters",
            "The disk that it gives up may be needed for the next majority.",
            killedBy("HealingKeepsMajorities", "HealingWaitsForAllOthers"),
            in("pass.plan.Healing", new Returns("isHealthy", true))),
        mutant(
            "healing deletes a volume although storage is to be retained",
            "The user has asked to keep every disk.",
            killedBy("RetainedClaimsStay"),
            in(
                "pass.plan.ClaimMaintenance",
                new CallGives("discardClaim", "retainStorage", false))));
  }

  /** The mutants that a change of the members' memory reveals. */
  static List<Mutant> ofUpdates() {
    return List.of(
        mutant(
            "a refused template is written to the StatefulSet",
            "The operator restarts no pod, but Kubernetes gives the template to an evicted one.",
            killedBy("PodsHoldTheData"),
            in("workload.MemoryGuard", new CallGives("choose", "isRefusedFor", false))),
        mutant(
            "a cluster shrinks before it is updated",
            "The restart of the only voter stops all writes.",
            killedBy("UpdateComesBeforeScaleIn"),
            in("pass.plan.UpdateOrder", new Returns("updateFirst", Optional.empty()))));
  }

  static Mutant ofLaggingVoter() {
    return mutant(
        "a lagging voter is always restarted",
        "The quorum depends on it while another voter is down.",
        killedBy("RestartsKeepMajorities"),
        withoutGuard());
  }

  static List<Mutant> all() {
    return List.of(
        mutant(
            "a lesser obstacle wins over an outage",
            "A pod that waits for a Kubernetes node gets ten minutes, while no client is served.",
            killedBy("OutagesFail"),
            in("pass.report.SpecProgress", new Returns("outage", Optional.empty()))),
        mutant(
            "a spec is in effect as soon as the planner rests",
            "The last pod of a rolling update may still be starting, or may never start.",
            killedBy("CurrentMeansInEffect"),
            in("pass.report.SpecProgress", new Returns("awaited", Optional.empty()))),
        mutant(
            "a voter that does not answer is taken for none",
            "What could not be seen is not absent.",
            killedBy("VotersLeaveForAReason"),
            in("pass.plan.Situation", new CallGives("silent", "named", Optional.empty())),
            in("pass.plan.NextVoters", new CallGives("of", "named", Optional.empty()))),
        mutant(
            "a restart passes a waiting scale-out",
            "The only voter stops while its new peers start.",
            killedBy("GrowthComesFirst"),
            in("pass.plan.UpdateOrder", new Returns("growsFirst", false))),
        mutant(
            "a leader of the past is believed",
            "A partition has deposed it, and its view is of the past (strimzi #10941).",
            killedBy("MembersKeepTheirPods", "MembersKeepTheirClaims", "RestartsKeepMajorities"),
            in(
                "pass.observe.NodeObserver",
                new CallsInstead("leader", "max", "min"),
                new ConstantIs("confirmed", 1, 0)),
            withoutGuard()),
        mutant(
            "a disk is known by its position",
            "A wiped one is another member, and has forgotten what that one promised.",
            killedBy("NewVotersAreReady"),
            in(
                "pass.plan.Situation",
                new CallReplaced("ordinalState", "contains#1", "containsName"))),
        mutant(
            "an empty disk is reason to create a cluster",
            "Pravega's operator bootstrapped a second ensemble.",
            killedBy("OneBirth", "MembersKeepTheirPods"),
            in("pass.plan.ClusterCreation", new CallGives("plan", "bootstrapped", false))),
        mutant(
            "a claim is deleted by its name",
            "By now another disk may have the name (pravega #312).",
            killedBy("ClaimsGoByUid"),
            in("pass.plan.Housekeeping", new CallGives("deleteSurplusClaim", "uid", ""))),
        mutant(
            "claims are deleted before their members have left",
            "They hold what was acknowledged.",
            killedBy("MembersKeepTheirClaims"),
            in(
                "pass.plan.Housekeeping",
                new CallReplaced("deleteSurplusClaim", "max", "first"),
                new CallGives("deleteSurplusClaim", "containsKey", false))),
        mutant(
            "claims are deleted although storage is to be retained",
            "Somebody wants to look at it first.",
            killedBy("RetainedClaimsStay"),
            in(
                "pass.plan.Housekeeping",
                new CallGives("deleteSurplusClaim", "retainStorage", false))),
        mutant(
            "pods are scaled away before their members have left",
            "Two of five voters gone at once is one more failure away from a standstill.",
            killedBy("MembersKeepTheirPods"),
            in("pass.plan.Housekeeping", new CallGives("shrink", "inUse", 0)),
            withoutGuard()),
        mutant(
            "pods of members do not come back",
            "Who scales the StatefulSet by hand takes the majority away for good.",
            killedBy("EventuallySettles"),
            in("pass.plan.MissingPods", new Returns("restore", Optional.empty()))),
        mutant(
            "a cluster is put to sleep in a joint configuration",
            "It wakes up needing two majorities.",
            killedBy("JointChangeEndsFirst"),
            in(
                "pass.plan.Hibernation",
                new CallGives("plan", "isPresent", false),
                new Returns("isJoint", false))),
        mutant(
            "the budget counts pods in place of voters",
            "Learners would pay for voters.",
            killedBy("BudgetIsRight", "SettledIsAsSpecified"),
            in(
                "pass.plan.Evictions",
                new CallReplaced("wanted", "maxUnavailable#1", "halfOfThePods"))),
        mutant(
            "the budget is not lowered before a joint configuration",
            "The smaller half loses its majority to a drain.",
            killedBy("BudgetIsRight", "EvictionsKeepMajorities"),
            in("pass.plan.ChangePreconditions", new Returns("limitDisruption", Optional.empty()))),
        mutant(
            "the budget forgets the voter that is being replaced",
            "Its successor's pod is ready, so that Kubernetes sees nothing missing.",
            killedBy("BudgetIsRight", "EvictionsKeepMajorities"),
            in("pass.plan.QuorumArithmetic", new Returns("succeeded", false))),
        mutant(
            "a leader is restarted as it is",
            "Writes wait for an election (coreos etcd-operator #1191).",
            killedBy("LeadersHandOver"),
            in("pass.plan.RollingUpdate", new Returns("handOver", Optional.empty()))),
        mutant(
            "a leader that leaves does not hand over",
            "The same, in a membership change (tidb-operator #3341).",
            killedBy("LeavingLeadersHandOver"),
            in("pass.plan.ChangePreconditions", new Returns("transferLeader", Optional.empty()))),
        mutant(
            "a scale-in does not ask for a majority",
            "The rest could not commit that it is the rest.",
            killedBy("ScaleInKeepsMajority"),
            in("pass.plan.ChangePreconditions", new Returns("refused", Optional.empty()))),
        mutant(
            "a living cluster is forced",
            "What the majority has acknowledged since is lost.",
            killedBy("LivingClustersAreNotForced"),
            in("pass.plan.QuorumLossRecovery", new Returns("outOfReach", Optional.empty()))),
        mutant(
            "voters are restarted side by side",
            "Each restart is one more voter down.",
            killedBy("OneVoterAtATime", "RestartsKeepMajorities"),
            in("pass.plan.QuorumArithmetic", new Returns("mayRestart", true)),
            withoutGuard(),
            in("pass.plan.RollingUpdate", new Returns("anotherIsOnItsWay", false))),
        mutant(
            "a disk is given up whatever the others hold",
            "A request does not skip the arithmetic.",
            killedBy("RestartsKeepMajorities", "MembersKeepTheirClaims", "DataStaysOnMajorities"),
            in("pass.plan.MemberReplacement", new Returns("neededForMajority", Optional.empty())),
            withoutGuard()),
        mutant(
            "learners vote before they have caught up",
            "A majority of empty disks elects anybody.",
            killedBy("NewVotersAreReady"),
            in("pass.plan.Situation", new CallReplaced("learner", "orElse#1", "yes"))),
        mutant(
            "a paused cluster is changed",
            "Somebody else is at work on it.",
            killedBy("PausedIsLeftAlone"),
            in("pass.plan.Planner", new CallGives("plan", "paused", false))),
        mutant(
            "calls do not say which operator makes them",
            "One of the past could not be refused (Kleppmann 2016, fencing).",
            killedBy("OrdersCarryTheirEpoch"),
            in("pass.act.ActionExecutor", new CallGives("execute", "getAsLong", Long.MAX_VALUE))));
  }
}
