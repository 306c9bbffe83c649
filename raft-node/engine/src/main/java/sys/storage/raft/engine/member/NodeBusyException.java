package sys.storage.raft.engine.member;

import sys.storage.raft.engine.member.RetryableRefusal.Why;

/** The node did not accept a request, so the request had no effect. The message says why. */
public final class NodeBusyException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final Why why;

  public NodeBusyException(Why why, String message) {
    super(message, null, false, false);
    this.why = why;
  }

  public RetryableRefusal reason() {
    return new RetryableRefusal(why, String.valueOf(getMessage()));
  }
}
