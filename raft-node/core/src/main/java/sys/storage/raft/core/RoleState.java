package sys.storage.raft.core;

/** The role-specific behaviour of a node. Behaviour common to all roles is in {@link RaftCore}. */
sealed interface RoleState permits Follower, PreCandidate, Candidate, Leader, Retired {

  Role role();

  /** Checks the timeouts. Called once in each turn that has a tick. */
  default void tick() {}

  /** When {@link #tick} has something to do next, by the node's clock. */
  default long dueNanos() {
    return Long.MAX_VALUE;
  }

  /** Called when a batch has become durable. */
  default void onPersisted() {}

  /** Called at the end of a turn, before its effects are returned. */
  default void endTurn() {}

  /** Called when another role takes over. {@link Node#leader} already returns the new leader. */
  default void leave() {}
}
