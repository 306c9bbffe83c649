package sys.storage.raftcluster.operator.pass.reason;

import java.util.List;

/** Reasons that concern a standby cluster and its promotion. */
public enum StandbyReason implements Reason {
  FOLLOWING(
      "Following",
      "`True`: the standby copies the log of the primary in `spec.replicaOf`."
          + " `status.standby` shows the delay.",
      ReportedIn.REPLICATING),
  STARTING(
      "Starting",
      "The cluster is being created, or the operator is passing a new `spec.replicaOf` or a"
          + " changed Secret to the members. `Progressing` shows the step.",
      ReportedIn.REPLICATING),
  LOADING("Loading", "The standby is loading a snapshot of the primary.", ReportedIn.REPLICATING),
  DISCONNECTED(
      "Disconnected",
      "The standby cannot copy at the moment, and keeps trying. The message gives the" + " cause.",
      ReportedIn.REPLICATING),
  REFUSED(
      "Refused",
      "The cluster at the endpoints cannot be the primary of this one, for example because"
          + " this cluster holds unrelated data. No data is overwritten. Correct the endpoints, or"
          + " remove `spec.replicaOf` to make the cluster writable again. If the primary is an etcd, follow the message instead.",
      ReportedIn.REPLICATING,
      ReportedIn.DEGRADED),
  ACCESS_UNUSABLE(
      "AccessUnusable",
      "The Secret in `spec.replicaOf.secretName` is missing or incomplete, or an endpoint"
          + " is invalid. The message says which. Members keep any access that they already have.",
      ReportedIn.REPLICATING,
      ReportedIn.DEGRADED),
  STANDBY_CALL_FAILS(
      "StandbyCallFails",
      "A member rejects the access or the change of role, or repeatedly fails to answer the"
          + " call. The message quotes the error. The operator retries, and continues its other"
          + " work.",
      ReportedIn.REPLICATING,
      ReportedIn.DEGRADED),
  FENCED(
      "Fenced",
      "A standby has taken over from this cluster. The cluster refuses writes and copies"
          + " nothing. The operator never promotes it. Set `spec.replicaOf` to the new primary,"
          + " with the command in the message.",
      ReportedIn.REPLICATING,
      ReportedIn.DEGRADED,
      ReportedIn.EVENTS),
  SET_PRIMARY_ACCESS(
      "SetPrimaryAccess",
      "The operator stores or deletes a member's access to the primary.",
      ReportedIn.PROGRESSING),
  FOLLOW(
      "Follow",
      "The operator makes the cluster a [standby](../operate/replicas.md).",
      ReportedIn.PROGRESSING),
  PROMOTE("Promote", "The operator starts the promotion of a standby.", ReportedIn.PROGRESSING),
  CONFIRM(
      "Confirm",
      "The operator hands the annotation `storage.sys/confirm` to the leader.",
      ReportedIn.PROGRESSING),
  WAITING_FOR_PRIMARY(
      "WaitingForPrimary",
      "A standby has not caught up with its primary yet.",
      ReportedIn.PROGRESSING),
  PROMOTING(
      "Promoting",
      "`spec.replicaOf` was removed, and the cluster refuses writes until it has taken" + " over.",
      ReportedIn.PROMOTED,
      ReportedIn.PROGRESSING),
  CHECK_PASSED(
      "CheckPassed",
      "`True`: the switch can begin. Read the warnings in the message first.",
      ReportedIn.SWITCHABLE),
  CHECK_FAILED(
      "CheckFailed",
      "The switch would not stop etcd's writes. The message gives a remedy for each finding.",
      ReportedIn.SWITCHABLE),
  NOT_CHECKED(
      "NotChecked",
      "The leader has no current result. `Replicating` or `Promoted` says why.",
      ReportedIn.SWITCHABLE),
  FORMER_ETCD_ANSWERS(
      "FormerEtcdAnswers",
      "The etcd from which the cluster has taken over is running. [Stop it](../repair/alerts.md#raftformeretcdanswers).",
      ReportedIn.DEGRADED),
  SWITCHING(
      "Switching",
      "The cluster compares itself with etcd, stops etcd's writes, and takes the last revisions. Keep etcd running until `Promoted` has the reason `AwaitingEtcdShutdown`.",
      ReportedIn.PROMOTED,
      ReportedIn.PROGRESSING),
  AWAITING_ETCD_SHUTDOWN(
      "AwaitingEtcdShutdown",
      "The cluster has all of etcd's data, and neither store accepts writes. [Stop etcd now](../use/moving-from-etcd.md#on-kubernetes), and confirm that its pods are gone.",
      ReportedIn.PROMOTED,
      ReportedIn.EVENTS),
  SWITCH_BLOCKED(
      "SwitchBlocked",
      "The switch from etcd cannot go on at the moment. The message gives the cause, and says if etcd's writes are stopped. Remove the cause, or set `spec.replicaOf` again to undo the switch.",
      ReportedIn.PROMOTED,
      ReportedIn.DEGRADED),
  UNDOING_SWITCH(
      "UndoingSwitch",
      "The switch was cancelled, but etcd may still refuse writes. The members must reach etcd to disarm their alarm.",
      ReportedIn.REPLICATING),
  CANNOT_FOLLOW_ETCD(
      "CannotFollowEtcd",
      "The cluster has taken over, or has data of its own. It keeps its role. Remove `spec.replicaOf`.",
      ReportedIn.REPLICATING,
      ReportedIn.DEGRADED),
  SWITCH_ABANDONED(
      "SwitchAbandoned",
      "A warning that the cluster was deleted during a switch, which it could not [undo](../repair/switch.md#undo-or-force-a-switch).",
      ReportedIn.EVENTS),
  LOSSLESS(
      "Lossless",
      "The former primary handed over, and no write was lost. The message gives the epoch"
          + " and the revision.",
      ReportedIn.PROMOTED),
  FORCED(
      "Forced",
      "The cluster took over without a complete handover. It has every write up to the"
          + " revision in the message, and lacks any later writes of the former primary. The"
          + " message also says whether the former primary is fenced yet. Until it is, keep"
          + " clients away from it.",
      ReportedIn.PROMOTED),
  WRITES_DISCARDED(
      "WritesDiscarded",
      "`True`: this cluster was a primary, and had writes that the new primary lacks. It"
          + " saved them to a file before it discarded them. The message gives their revisions,"
          + " and the command that fetches the file. Repeat the writes that you still need on the"
          + " new primary.",
      ReportedIn.DIVERGED),
  BECAME_STANDBY(
      "BecameStandby", "The cluster is now a standby, and refuses writes.", ReportedIn.EVENTS),
  PROMOTED(
      "Promoted",
      "The standby is now a primary. The event is a warning after a forced promotion.",
      ReportedIn.EVENTS),
  DIVERGED(
      "Diverged",
      "A warning that the cluster [discarded writes](#diverged) to follow its primary.",
      ReportedIn.EVENTS);

  @SuppressWarnings("ImmutableEnumChecker") // Its list is unmodifiable.
  private final Description description;

  StandbyReason(String text, String meaning, ReportedIn... places) {
    description = new Description(text, meaning, List.of(places));
  }

  @Override
  public Description description() {
    return description;
  }
}
