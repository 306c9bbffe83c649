package sys.storage.raft.engine.member;

import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import sys.storage.raft.core.message.Message;
import sys.storage.raft.engine.state.StateMachine;

/**
 * The dependencies of a member.
 *
 * @param electionTimeouts the random source for election timeouts
 * @param state the state machine, with no entry applied yet
 */
public record MemberDependencies(
    Lanes lanes,
    RandomGenerator electionTimeouts,
    StateMachine state,
    Consumer<List<Message>> send,
    MemberListener listener,
    FatalErrorHandler fatal,
    Admission admission) {

  /** The dependencies of a member that admits every request. */
  public MemberDependencies(
      Lanes lanes,
      RandomGenerator electionTimeouts,
      StateMachine state,
      Consumer<List<Message>> send,
      MemberListener listener,
      FatalErrorHandler fatal) {
    this(lanes, electionTimeouts, state, send, listener, fatal, Admission.OPEN);
  }
}
