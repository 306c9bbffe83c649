package sys.storage.harness.simulation.invariant;

import sys.storage.raft.core.configuration.Configuration;
import sys.storage.raft.core.configuration.MemberId;

/**
 * A leader commits by counting replicas only for entries of its own term (section 3.6.2). The entry
 * must be durable on a majority of the current voters, and on both majorities of a joint
 * configuration (section 4.3). Learners do not count, and neither does a leader that is not a
 * voter.
 */
final class CommitRule extends Invariant {

  private final History history;

  CommitRule(History history) {
    this.history = history;
  }

  @Override
  protected void turned(Turn turn) {
    long index = turn.after().commitIndex();
    if (index == turn.before().commitIndex() || !turn.ledOn()) {
      return;
    }
    MemberHistory leader = turn.member();
    long term = leader.memory().termAt(index);
    require(
        term == turn.after().term(),
        leader,
        "the leader of term %d commits entry %d of term %d",
        turn.after().term(),
        index,
        term);
    // A configuration appended in this turn may have come before or after the commit decision.
    Configuration now = leader.memory().configuration().configuration();
    require(
        isDurableAtQuorum(now, index, term)
            || isDurableAtQuorum(turn.before().configuration(), index, term),
        leader,
        "commits %d@%d, which is not durable at a quorum of %s",
        index,
        term,
        now);
  }

  private boolean isDurableAtQuorum(Configuration configuration, long index, long term) {
    return History.isMajority(configuration.voters(), voter -> holds(voter, index, term))
        && (!configuration.isJoint()
            || History.isMajority(configuration.outgoing(), voter -> holds(voter, index, term)));
  }

  private boolean holds(MemberId voter, long index, long term) {
    return history.member(voter).disk().holds(index, term);
  }
}
