package sys.storage.raft.engine.admin;

/** Decides in which periodic rounds members compare their states. Not thread-safe. */
final class ComparisonRounds {

  /** Without writes, only a member that restarts from a damaged snapshot can diverge. */
  private static final int ROUNDS_PER_QUIET_COMPARISON = 12;

  private long lastIndex;
  private long quietRounds;

  /** Must be asked once in each round. */
  boolean isDue(long appliedIndex) {
    quietRounds = appliedIndex == lastIndex ? quietRounds + 1 : 0;
    lastIndex = appliedIndex;
    // The second round includes members that had not executed the last write in the first.
    return quietRounds < 2 || quietRounds % ROUNDS_PER_QUIET_COMPARISON == 0;
  }
}
