package sys.storage.raft.node.api;

/**
 * Signals that this node is no longer or not yet the leader, and that the request had no effect.
 * The exception has no stack trace, because a change of leader is not a bug.
 */
final class NotLeaderException extends Exception {

  private static final long serialVersionUID = 1;

  NotLeaderException(String message) {
    super(message, null, false, false);
  }
}
