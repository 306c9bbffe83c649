package sys.storage.raftcluster.operator.plan;

import sys.storage.raft.core.configuration.MemberId;

/** The state of the member at one desired ordinal. */
public sealed interface OrdinalState {

  int ordinal();

  /** A voter that keeps its vote: its node either has the voter's disk or does not answer. */
  record Voting(int ordinal, MemberId member) implements OrdinalState {}

  /** A learner that may become a voter. */
  record Ready(int ordinal, MemberId member) implements OrdinalState {}

  /**
   * A learner that has not caught up yet.
   *
   * @param active whether the leader hears from it
   */
  record CatchingUp(int ordinal, MemberId member, boolean active) implements OrdinalState {}

  /** A disk without data that no configuration names: to be added as a learner. */
  record Blank(int ordinal, MemberId member) implements OrdinalState {}

  /** The data of a member that was removed: the disk must be wiped before it is used again. */
  record Stale(int ordinal, MemberId member) implements OrdinalState {}

  /** The data of another cluster, which the operator never deletes. */
  record Foreign(int ordinal, MemberId member) implements OrdinalState {}

  /**
   * @param why what is missing, as a clause
   */
  record Absent(int ordinal, String why) implements OrdinalState {}
}
