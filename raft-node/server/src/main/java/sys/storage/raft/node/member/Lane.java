package sys.storage.raft.node.member;

/** Runs one {@link Work}, one round at a time. */
public interface Lane {

  /** Starts running the work. */
  void begin(Work work);

  /** Makes the lane check for work soon. Very cheap while the lane is busy. Any thread. */
  void wake();

  /**
   * Like {@link #wake}, but the calling thread may do the work itself before it returns. Do not use
   * this if completing the work makes the caller submit more. For example, a one-member cluster
   * answers reads immediately, so the stack would grow with the number of readers.
   */
  default void help() {
    wake();
  }

  /** Ends the lane when there is nothing left to take, and waits for that; bounded in time. */
  void end();
}
