package sys.storage.raft.engine.state.command;

/**
 * The user on whose behalf a command is executed.
 *
 * @param user the user's name; empty if the client presented no credentials
 * @param since the revision of the accounts at which the user's password was set. It is recorded
 *     when the user authenticates, so that a later password change invalidates this caller
 */
public record Caller(String user, long since) {

  /** A caller without credentials, which suffices while authentication is disabled. */
  public static final Caller ANONYMOUS = new Caller("", 0);

  /**
   * The cluster itself, which has all permissions. It is the caller that revokes expired leases.
   */
  public static final Caller CLUSTER = new Caller("", -1);
}
