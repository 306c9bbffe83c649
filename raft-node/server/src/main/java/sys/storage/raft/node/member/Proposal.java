package sys.storage.raft.node.member;

import sys.storage.raft.core.Refusal;

/** The outcome of a proposed command. */
public sealed interface Proposal {

  /**
   * The command was committed and executed.
   *
   * @param reply encoded outcome of the state machine
   */
  @SuppressWarnings("ArrayRecordComponent") // The array is neither compared nor copied.
  record Applied(long index, byte[] reply) implements Proposal {}

  /** The core refused the command, so nothing has changed. */
  record Refused(Refusal refusal) implements Proposal {}

  /** Another leader's entry was committed in its place: it never took effect and never will. */
  record Superseded(long index) implements Proposal {}

  /** The command may have taken effect. */
  record Unknown(String reason) implements Proposal {}
}
