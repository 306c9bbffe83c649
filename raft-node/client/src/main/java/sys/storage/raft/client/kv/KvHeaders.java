package sys.storage.raft.client.kv;

/** Names of the key-value API's own HTTP headers. */
public final class KvHeaders {

  /** Log index at which the operation was executed or the state was read. */
  public static final String INDEX = "X-Raft-Index";

  /** The latest revision of the state from which the response was served. */
  public static final String REVISION = "X-Raft-Revision";

  /** UUID of the session of a write. */
  public static final String CLIENT_ID = "X-Raft-Client-Id";

  /** The write's sequence number in its session, starting at 1. A retry has the same number. */
  public static final String SEQUENCE = "X-Raft-Sequence";

  /** If {@code true}, a member that is not the leader responds with 421 instead of forwarding. */
  public static final String NO_FORWARD = "X-Raft-No-Forward";

  /**
   * Set by a member that asks for a viewer, so that its own certificate does not count as a login.
   */
  public static final String FORWARDED = "X-Raft-Forwarded";

  private KvHeaders() {}
}
