package sys.storage.raft.core.quorum;

import java.util.Map;
import java.util.function.ToLongFunction;
import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/** Decides whether a set of acknowledgements or votes is sufficient. Immutable. */
public sealed interface Quorum permits MajorityQuorum, JointQuorum {

  /** The result of {@link #committedIndex} when there are no voters, and therefore no limit. */
  long UNBOUNDED = Long.MAX_VALUE;

  /** How an election stands. */
  enum VoteResult {
    WON,
    LOST,
    PENDING
  }

  /**
   * The largest number that a quorum has acknowledged. Used for log indexes, read rounds and
   * contact times.
   *
   * @param acknowledged the number that a voter has acknowledged, 0 when it was never heard
   */
  long committedIndex(ToLongFunction<MemberId> acknowledged);

  /**
   * @param votes who has granted (true) or refused (false); others have not answered
   */
  VoteResult voteResult(Map<MemberId, Boolean> votes);

  /** The quorum that the configuration asks for. */
  static Quorum of(Configuration configuration) {
    var incoming = new MajorityQuorum(configuration.voters());
    return configuration.isJoint()
        ? new JointQuorum(incoming, new MajorityQuorum(configuration.outgoing()))
        : incoming;
  }
}
