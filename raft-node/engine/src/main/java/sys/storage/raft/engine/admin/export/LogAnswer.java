package sys.storage.raft.engine.admin.export;

/** A member's answer to a request for the entries after an index. */
public sealed interface LogAnswer permits LogPage, LogAnswer.Refusal {

  /** Why the member cannot continue the caller's log. */
  enum Refusal implements LogAnswer {
    /** The member no longer has the entries. */
    COMPACTED,

    /** The caller's last entry is not in the cluster's log, because volumes were rolled back. */
    OTHER_HISTORY
  }
}
