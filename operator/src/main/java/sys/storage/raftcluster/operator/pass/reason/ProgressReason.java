package sys.storage.raftcluster.operator.pass.reason;

import java.util.List;

/** Reasons that say what the operator is doing, has done or is waiting for. */
public enum ProgressReason implements Reason {
  SETTLED("Settled", "Nothing is left to do.", ReportedIn.PROGRESSING, ReportedIn.UP_TO_DATE),
  PLANNED_RESTART(
      "PlannedRestart",
      "The operator has stopped one member to update or replace it, so `Degraded` is `False`."
          + " A cluster of one or two voters serves no clients until that member is back.",
      ReportedIn.PROGRESSING,
      ReportedIn.READY,
      ReportedIn.DEGRADED),
  VOLUME_GROWING(
      "VolumeGrowing",
      "A claim asks for `spec.storageSize`, but its volume is still smaller. If that lasts,"
          + " describe the claim: some drivers grow a volume only when its pod restarts.",
      ReportedIn.UP_TO_DATE),
  WAITING_FOR_BACKUPS(
      "WaitingForBackups",
      "The operator has yet to check `spec.backup`, or `LogArchived` is not `True`.",
      ReportedIn.UP_TO_DATE),
  ADD_LEARNER(
      "AddLearner",
      "A new member joins as a learner, which receives the log but does not vote.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  CATCH_UP(
      "CatchUp",
      "The operator waits until the learners have the log.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  LEADER_TRANSFER(
      "LeaderTransfer",
      "The leader hands over to another voter.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  ENTER_JOINT(
      "EnterJoint",
      "The joint configuration begins, in which decisions need a majority of both the old"
          + " and the new voters.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  COMMIT_NEW(
      "CommitNew",
      "The leader commits the configuration that has only the new voters.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  LEAVE_JOINT(
      "LeaveJoint",
      "The last step of a membership change, in which the members learn the new configuration.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  UNSAFE_PEERS(
      "UnsafePeers",
      "In the mode `unsafe-early-vote`, each member gets the new list of voters separately.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  UNSAFE_CONFIGURATION(
      "UnsafeConfiguration",
      "In the mode `unsafe-no-joint`, one log entry replaces the voters.",
      ReportedIn.PROGRESSING,
      ReportedIn.EVENTS),
  WAITING_FOR_PODS(
      "WaitingForPods",
      "A pod or a claim has yet to start, answer or disappear. If that lasts, describe the"
          + " one that the message names.",
      ReportedIn.PROGRESSING),
  RESTART_DEFERRED(
      "RestartDeferred",
      "A pod needs a restart, which is not safe yet. The message says what the operator is"
          + " waiting for.",
      ReportedIn.PROGRESSING),
  REPLACEMENT_DEFERRED(
      "ReplacementDeferred",
      "Another member is being replaced, and this one is next.",
      ReportedIn.PROGRESSING),
  WAITING_FOR_COMMIT(
      "WaitingForCommit",
      "The old or the new majority has not acknowledged a change. Bring back the members"
          + " that are down.",
      ReportedIn.PROGRESSING),
  NO_TRANSFER_TARGET(
      "NoTransferTarget",
      "The leader is being removed, but no remaining voter has caught up.",
      ReportedIn.PROGRESSING),
  RATE_LIMITED("RateLimited", "`spec.reconfig` delays the next change.", ReportedIn.PROGRESSING),
  CLUSTER_ID_RECORDED(
      "ClusterIdRecorded", "The operator writes `status.clusterId`.", ReportedIn.PROGRESSING),
  APPLIED(
      "Applied",
      "The operator creates or updates one of the cluster's objects.",
      ReportedIn.PROGRESSING),
  CLAIM_OWNED("ClaimOwned", "The operator updates the owner of a claim.", ReportedIn.PROGRESSING),
  POD_LABELLED("PodLabelled", "The operator updates the labels of a pod.", ReportedIn.PROGRESSING),
  DISRUPTION_LIMITED(
      "DisruptionLimited", "The operator adjusts the PodDisruptionBudget.", ReportedIn.PROGRESSING),
  RESTORING(
      "Restoring",
      "The backup in `spec.restoreFrom` is being transferred to the first member. `(not"
          + " yet: …)` shows the progress.",
      ReportedIn.PROGRESSING),
  CHANGE_DEFERRED(
      "ChangeDeferred",
      "A newer `spec.replicas` takes effect after the current joint change.",
      ReportedIn.PROGRESSING),
  PAUSED(
      "Paused",
      "Reconciliation is paused because `spec.paused` is `true`.",
      ReportedIn.PROGRESSING),
  FORMER_OBJECTS(
      "FormerObjects",
      "A RaftCluster with the same name was just deleted, and its StatefulSet or claims"
          + " still exist. The operator does not adopt them.",
      ReportedIn.PROGRESSING),
  BOOTSTRAPPED("Bootstrapped", "The cluster was created, with one voter.", ReportedIn.EVENTS),
  SCALED("Scaled", "The number of pods in the StatefulSet changed.", ReportedIn.EVENTS),
  ADD_READ_REPLICA(
      "AddReadReplica", "A [read replica](../operate/replicas.md) was added.", ReportedIn.EVENTS),
  REMOVE_LEARNER(
      "RemoveLearner", "A learner that is no longer wanted was removed.", ReportedIn.EVENTS),
  MEMBERS_CHANGED(
      "MembersChanged",
      "A membership change is complete; the message gives the number of voters.",
      ReportedIn.EVENTS),
  POD_RESTARTED(
      "PodRestarted",
      "The operator deleted a pod so that it starts again. The message says why.",
      ReportedIn.EVENTS),
  CLAIM_DELETED(
      "ClaimDeleted", "The operator deleted a claim. The message says why.", ReportedIn.EVENTS),
  CLAIM_GROWN("ClaimGrown", "The operator raised the size of a claim.", ReportedIn.EVENTS),
  REPLACEMENT_BEGINS(
      "ReplacementBegins",
      "The operator has recorded which disk it will"
          + " [replace](../repair/lost-member.md#replace-a-member).",
      ReportedIn.EVENTS),
  MEMBER_REPLACED(
      "MemberReplaced", "The replaced member has left the configuration.", ReportedIn.EVENTS),
  ORDER_WITHDRAWN(
      "OrderWithdrawn",
      "A request for a replacement or recovery was removed, or has expired.",
      ReportedIn.EVENTS),
  HEALING_BEGINS(
      "HealingBegins",
      "[Healing](../repair/lost-member.md#healing) chose a member to replace.",
      ReportedIn.EVENTS),
  HEALING_ENDS("HealingEnds", "Healing has nothing left to do.", ReportedIn.EVENTS),
  MOVING_STORAGE(
      "MovingStorage",
      "The operator tests a new volume, or waits before it moves the next member to one.",
      ReportedIn.PROGRESSING),
  VOLUMES_APPROVED(
      "VolumesApproved",
      "New claims now get the storage class and size of the spec.",
      ReportedIn.EVENTS),
  STORAGE_MOVED("StorageMoved", "A move to other volumes has ended.", ReportedIn.EVENTS),
  VOLUME_RELEASED(
      "VolumeReleased",
      "Healing or a move of storage deleted a claim and kept its PersistentVolume.",
      ReportedIn.EVENTS),
  POD_FORCE_DELETED(
      "PodForceDeleted",
      "The operator deleted a pod without waiting for its Kubernetes node.",
      ReportedIn.EVENTS),
  RECOVERY_BEGINS(
      "RecoveryBegins",
      "The operator accepted a request for a [recovery](../repair/lost-majority.md).",
      ReportedIn.EVENTS),
  RECOVERED("Recovered", "The recovered cluster has all its voters again.", ReportedIn.EVENTS),
  FORMER_DISKS_LISTED(
      "FormerDisksListed",
      "The operator updated its list of the disks from before a recovery.",
      ReportedIn.EVENTS),
  CLIENTS_ROUTED(
      "ClientsRouted",
      "The operator changed which members the Services select, because of a recovery.",
      ReportedIn.EVENTS),
  MEMBER_FENCED(
      "MemberFenced",
      "A warning that a [former"
          + " member](../repair/lost-majority.md#if-former-members-come-back) came back, and now"
          + " refuses clients.",
      ReportedIn.EVENTS);

  @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable.
  private final Description description;

  ProgressReason(String text, String meaning, ReportedIn... places) {
    description = new Description(text, meaning, List.of(places));
  }

  @Override
  public Description description() {
    return description;
  }
}
