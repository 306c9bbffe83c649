package sys.storage.raft.engine.member;

import sys.storage.raft.core.Reply;

/** Whether a linearizable read may be answered. */
public sealed interface ReadResult permits ReadResult.Ready, RetryableRefusal {

  /**
   * The read may be answered from a state that has executed the log up to an index.
   *
   * @param index that index. This member has already executed it, unless the method that returns
   *     this result documents otherwise
   */
  record Ready(long index) implements ReadResult {}

  /** Converts the core's reply into the result for the client. */
  static ReadResult of(Reply reply) {
    return switch (reply) {
      case Reply.ReadReady(long _, long index) -> new Ready(index);
      case Reply.Refused refused -> RetryableRefusal.of(refused.refusal());
      case Reply.Proposed _, Reply.MembershipDone _, Reply.TransferDone _ ->
          throw new IllegalStateException("unexpected result of a read: " + reply);
    };
  }
}
