package sys.storage.raft.engine.member;

import sys.storage.raft.core.Refusal;

/** The outcome of a proposed command. */
public sealed interface ProposalResult {

  /**
   * The command was committed and executed.
   *
   * @param reply encoded outcome of the state machine
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  record Applied(long index, byte[] reply) implements ProposalResult {}

  /** The core refused the command, so nothing has changed. */
  record Refused(Refusal refusal) implements ProposalResult {}

  /** Another leader's entry was committed at its index, so the command never takes effect. */
  record Superseded(long index) implements ProposalResult {}

  /** The command may have taken effect. */
  record Unknown(String reason) implements ProposalResult {}
}
