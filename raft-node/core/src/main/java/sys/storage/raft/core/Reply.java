package sys.storage.raft.core;

import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * The core's answer to a request event, matched by {@code requestId}. Every request gets exactly
 * one final reply or a step-down refusal.
 */
public sealed interface Reply {

  long requestId();

  /**
   * The command is in the leader's log. Wait until {@code index} is applied, then compare the term.
   */
  record Proposed(long requestId, long index, long term) implements Reply {}

  /** Leadership is confirmed. The read may be answered once {@code readIndex} is applied. */
  record ReadReady(long requestId, long readIndex) implements Reply {}

  /**
   * The configuration is committed.
   *
   * @param alreadyDone nothing was appended, because the step had happened before
   */
  record MembershipDone(
      long requestId, boolean alreadyDone, long configurationIndex, Configuration configuration)
      implements Reply {}

  /** Another member leads now. */
  record TransferDone(long requestId, MemberId leader) implements Reply {}

  record Refused(long requestId, Refusal refusal) implements Reply {}
}
