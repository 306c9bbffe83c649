package sys.storage.raftcluster.operator.pass.reason;

/** Where a user sees a {@link Reason}: a condition or the events, in the order of the manual. */
public enum ReportedIn {
  DEGRADED(
      "Degraded",
      "This condition says what is wrong, and is `True` unless the entry says otherwise. It"
          + " shows only the most serious problem, so another reason may follow when you have"
          + " solved one. A missing leader comes first, with any other problem in its message."
          + " Refused volume growth and the problems of a standby come last, and do"
          + " not make a running cluster unready."),
  READY(
      "Ready",
      "This condition is `True` when the desired voters all serve clients. If every voter"
          + " responds but something else is wrong, it has the reason of [`Degraded`](#degraded)."),
  PROGRESSING(
      "Progressing",
      "This condition says what the operator is doing or waiting for. It can also have the"
          + " name of an [event](#events) whose action is under way, or the reason of"
          + " [`Degraded`](#degraded) when the operator waits for you. If an action has to be"
          + " retried, `(not yet: …)` in the message gives the cause."),
  UP_TO_DATE(
      "UpToDate",
      "This condition is `True` when the current spec is in effect on every member, or when a"
          + " RaftBackup is complete. Wait for a change with `kubectl wait"
          + " --for=condition=UpToDate raft/demo --timeout=10m`. The `REASON` column shows its"
          + " reason, which is one of those below or that of another condition.\n\n"
          + "While it is `False`, either `Reconciling` or `Stalled` is `True`, for Helm and Flux."
          + " `Stalled` means that you must act. An obstacle may pass, so `Stalled` is `Unknown`"
          + " at first: for about 20 s without a leader, for 30 s after a crash, a failed pull or a refusal, for two minutes if a"
          + " Secret or quota is missing, and for ten minutes if a pod waits for a Kubernetes"
          + " node or a volume. A change of the spec starts that time again, except in an"
          + " outage whose pods have no problem."),
  FAULT_TOLERANT(
      "FaultTolerant",
      "This condition says whether the active voters keep a quorum after the loss of any"
          + " one Kubernetes node or zone. It is `Unknown` without a leader, and does not affect"
          + " `Ready`."),
  VOLUMES_GROWN(
      "VolumesGrown", "This condition exists only while growth is refused, and is then `False`."),
  CLOSED(
      "Closed",
      "This condition says whether the members refuse clients without credentials. It does not affect `Ready`."),
  ENCRYPTED(
      "Encrypted",
      "This condition is absent if [TLS](../operate/security.md) is off. While the Secret"
          + " in `spec.tls.secretName` is unusable, members keep their current certificates."),
  BACKED_UP(
      "BackedUp",
      "This condition is absent without [`spec.backup`](../operate/backup.md). The operator"
          + " derives it, `BackupVerified` and `LogArchived` at least once a minute, and counts"
          + " only what belongs to the current `status.clusterId`."),
  BACKUP_VERIFIED(
      "BackupVerified",
      "This condition gives the result of the latest drill (test restore). It is absent"
          + " without `spec.backup`, or with `drill: never`."),
  LOG_ARCHIVED(
      "LogArchived",
      "This condition follows the progress that the pod `NAME-archive` reports to the"
          + " members. It is absent without `archive: true`, and while the cluster is hibernated."),
  RESTORED(
      "Restored",
      "This condition is `True` if the cluster is known to have reached the state in"
          + " `spec.restoreFrom`."),
  REPLICATING(
      "Replicating",
      "This condition is present with `spec.replicaOf`, and on a fenced cluster. A new"
          + " standby is not bootstrapped until its first member has the access to the primary."
          + " The operator notices a changed Secret within a minute, or within seconds while the"
          + " condition is `False`."),
  SWITCHABLE(
      "Switchable",
      "This condition is present while the primary is an etcd. It gives the result of [the check before a switch](../repair/switch.md#what-the-check-finds), which the leader repeats every 30 s."),
  PROMOTED(
      "Promoted",
      "To wait for a change of role, run `kubectl wait raftcluster/demo"
          + " --for=condition=Promoted`, or use `--for=condition=Replicating`. Both conditions"
          + " have an `observedGeneration`, so `kubectl wait` ignores the result of an earlier"
          + " change."),
  DIVERGED("Diverged", "This condition appears on a former primary that discarded writes."),
  SAFETY_MODE(
      "SafetyMode",
      "This condition is `False` in an [unsafe mode](../start/joint-consensus.md), and the"
          + " `MODE` column then shows `UNSAFE`."),
  COMPLETE("Complete", "This condition of a RaftBackup says whether the backup has been taken."),
  VERIFIED("Verified", "A RaftBackup gets this second condition once a drill has tested it."),
  RAFT_USER(
      "RaftUser",
      "A [RaftUser](../use/applications.md) has the condition `Ready` and those for tools that wait, all with the same reason. The operator checks each user every 15 s."),
  EVENTS(
      "Events",
      "Besides these events, the operator emits a warning with the reason of"
          + " [`Degraded`](#degraded) whenever that condition reports a new problem.");

  private final String title;
  private final String introduction;

  ReportedIn(String title, String introduction) {
    this.title = title;
    this.introduction = introduction;
  }

  public String title() {
    return title;
  }

  /** What holds for all reasons in this place, in Markdown. */
  public String introduction() {
    return introduction;
  }
}
