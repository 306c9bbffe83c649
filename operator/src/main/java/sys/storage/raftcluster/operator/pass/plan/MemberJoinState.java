package sys.storage.raftcluster.operator.pass.plan;

import sys.storage.raft.core.configuration.MemberId;

/** The state of the member at one of the StatefulSet ordinals that the spec asks for. */
public sealed interface MemberJoinState {

  int ordinal();

  /**
   * A voter that stays a voter. Either its node still has the voter's disk, or the node does not
   * answer and is assumed to have it.
   */
  record Voting(int ordinal, MemberId member) implements MemberJoinState {}

  /** A learner that may become a voter. */
  record Ready(int ordinal, MemberId member) implements MemberJoinState {}

  /**
   * A learner that has not caught up yet.
   *
   * @param active whether the leader hears from it
   */
  record CatchingUp(int ordinal, MemberId member, boolean active) implements MemberJoinState {}

  /** A node with an empty disk that is in no configuration yet. It is to be added as a learner. */
  record Blank(int ordinal, MemberId member) implements MemberJoinState {}

  /** The data of a member that was removed: the disk must be wiped before it is used again. */
  record Stale(int ordinal, MemberId member) implements MemberJoinState {}

  /** The data of another cluster, which the operator never deletes. */
  record Foreign(int ordinal, MemberId member) implements MemberJoinState {}

  /**
   * An ordinal with no known member and no node that answers.
   *
   * @param why what is missing, as a clause for a status message
   */
  record Absent(int ordinal, String why) implements MemberJoinState {}
}
