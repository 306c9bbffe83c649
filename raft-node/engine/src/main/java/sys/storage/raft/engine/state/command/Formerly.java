package sys.storage.raft.engine.state.command;

/**
 * Each way in which log entries were executed below some feature level. An entry must replay as it
 * first ran, also if it was refused, or every later revision would shift. Logs and archives of all
 * releases stay readable, so no constant is ever removed.
 */
public enum Formerly {
  /** A new client evicted the oldest of a thousand sessions at once. */
  SESSIONS_UNPROTECTED(2),
  /** A command of the etcd API was malformed. */
  NO_ETCD_COMMANDS(3),
  /** A command did not name its caller. */
  NO_CALLERS(4),
  /** A denial was stored as the reply of a session, and any user could fetch a stored reply. */
  SESSION_BEFORE_PERMISSION(5),
  /** Each member had its own limits for the history. */
  OWN_HISTORY_LIMITS(5),
  /** A restored cluster skipped at least a fixed number of revisions, whatever the clock said. */
  FIXED_REVISION_GAP(6),
  /** A command for standbys was malformed. */
  NO_STANDBY_COMMANDS(7),
  /** Reads of a command's own writes and of previous values did not count toward its limit. */
  SOME_READS_UNCOUNTED(8),
  /** A range counted what it scanned, and a deleted key had no minimum size. */
  SCANS_COUNTED(9),
  /** The revocation of a lease deleted a fixed number of keys. */
  FEW_KEYS_PER_REVOCATION(10),
  /** A restored cluster began at a revision with 16 digits. */
  LONG_REVISIONS(10),
  /** No history was retained beyond the replicated limits. */
  NO_RETAINED_HISTORY(11),
  /** Every member refused a transaction with more than 128 operations. */
  SMALL_TRANSACTIONS(12),
  /** A command for quotas or declared users was malformed. */
  NO_TENANTS(13),
  /** Leases and sessions had no holders, and a grant that named one was malformed. */
  NO_HOLDERS(14),
  /** A deletion had a size limit, and a large lease ended in several revisions. */
  LIMITED_DELETIONS(15),
  /** The bounds of a range were no longer than a key. */
  SHORT_BOUNDS(15),
  /** A record of silent leases was malformed. */
  NO_LEASE_SILENCE(15);

  private final int endedAt;

  Formerly(int endedAt) {
    this.endedAt = endedAt;
  }

  /** Returns the first feature level without this behaviour. */
  public int endedAt() {
    return endedAt;
  }

  public boolean holdsAt(int level) {
    return level < endedAt;
  }
}
