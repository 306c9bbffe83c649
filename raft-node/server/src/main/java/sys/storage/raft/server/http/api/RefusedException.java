package sys.storage.raft.server.http.api;

import sys.storage.raft.engine.member.RetryableRefusal;

/**
 * Signals that a request had no effect, and that a later attempt may succeed. The exception has no
 * stack trace, because neither a change of leader nor overload is a bug.
 */
final class RefusedException extends Exception {

  private static final long serialVersionUID = 1;

  private final RetryableRefusal.Why why;

  RefusedException(RetryableRefusal.Why why, String message) {
    super(message, null, false, false);
    this.why = why;
  }

  RetryableRefusal.Why why() {
    return why;
  }

  boolean isOverload() {
    return why == RetryableRefusal.Why.OVERLOADED;
  }
}
