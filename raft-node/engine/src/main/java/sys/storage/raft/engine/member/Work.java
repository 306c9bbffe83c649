package sys.storage.raft.engine.member;

import java.io.IOException;

/**
 * The task of a {@linkplain Lane lane}. Each round takes the queued items and then processes them.
 * Time may pass between the two steps. Items that arrive meanwhile wait for the next round.
 */
public interface Work {

  /** The value of {@link #restNanos} if there will be no work until the lane is woken. */
  long UNTIL_WOKEN = Long.MAX_VALUE;

  /**
   * Nanoseconds until there is work even if the lane is not woken; at most 0 if there is work now.
   */
  long restNanos();

  /**
   * Takes all queued items.
   *
   * @return whether {@link #carryOut} has anything to do
   */
  boolean take();

  /**
   * Processes the items that {@link #take} took.
   *
   * @throws IOException when the disk failed: the member cannot continue
   */
  void carryOut() throws IOException;

  /**
   * Whether the queued work is short enough for the submitting thread to run it. Longer work would
   * keep that thread from its own duties, such as writing the log or reading the leader's messages.
   */
  default boolean isShort() {
    return true;
  }

  /** Like {@link #take}, but takes nothing if long work has arrived since {@link #isShort}. */
  default boolean takeIfShort() {
    return isShort() && take();
  }
}
