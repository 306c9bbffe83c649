package sys.storage.raft.engine.member;

/**
 * Runs one {@link Work} serially, like a single-threaded executor. It works in rounds: each round
 * takes everything that is queued and processes it.
 */
public interface Lane {

  /** Starts running the work. */
  void begin(Work work);

  /**
   * Makes the lane check for work soon. Very cheap while the lane is busy. Any thread may call it.
   */
  void wake();

  /**
   * Like {@link #wake}, but the calling thread may do the work itself before it returns. Do not use
   * this if completing the work makes the caller submit more, because the calls would nest. For
   * example, a one-member cluster answers reads immediately, so the stack would grow with the
   * number of readers.
   */
  default void help() {
    wake();
  }

  /** Stops the lane once its queued work is done, and waits a limited time for it to stop. */
  void end();
}
