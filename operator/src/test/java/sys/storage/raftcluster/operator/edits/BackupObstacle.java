package sys.storage.raftcluster.operator.edits;

/** An obstacle that blocks backups until the test removes it. */
enum BackupObstacle {
  /** A quota refuses every pod. */
  FULL_QUOTA,
  /** A quota refuses pods without a CPU limit. The members have one. */
  CPU_QUOTA,
  /** A LimitRange refuses pods that request less CPU than the members. */
  LIMIT_RANGE,
  /** A quota refuses RaftBackups. */
  OBJECT_QUOTA,
  /** The roles are those of an earlier release. */
  OLD_ROLES,
  /** A webhook refuses to delete pods. */
  UNDELETABLE_PODS,
  MISSING_SECRET,
  /** The object store answers nothing, so containers run and achieve nothing. */
  HANGING_STORE,
  /** No member answers, so containers fail. */
  SILENT_MEMBERS,
  /** There is no majority, so only an unconfirmed backup is possible. */
  NO_QUORUM,
  /** New pods get a first container that never ends. */
  SIDECARS
}
