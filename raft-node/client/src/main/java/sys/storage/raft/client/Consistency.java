package sys.storage.raft.client;

/** How fresh a read must be. */
public enum Consistency {
  /** Returns the latest value. The leader confirms its leadership with a quorum round. */
  LINEARIZABLE("linearizable"),
  /**
   * Relies on the leader's lease in place of a quorum round. Returns the latest value as long as
   * clock drift stays within the bound.
   */
  LEASE("lease"),
  /** Returns what the contacted member has applied, which may be stale. */
  LOCAL("local");

  private final String wireName;

  Consistency(String wireName) {
    this.wireName = wireName;
  }

  public String wireName() {
    return wireName;
  }
}
