package sys.storage.raft.node.state.settings;

import sys.storage.raft.node.state.StateMachine;

/** Computes how much of the state's memory may be filled with new data. */
public final class MemoryLimit {

  /**
   * The state's memory is divided by this number to give a reserve that new data may not fill. The
   * reserve is for the history of deletions, and for blocks and keys that are being moved during
   * defragmentation.
   */
  private static final int HEADROOM_PART = 8;

  /** A further reserve, for two commands of maximum size and for the granularity of allocation. */
  private static final long HEADROOM_BYTES = 12 << 20;

  private MemoryLimit() {}

  /**
   * Returns the {@link StateMachine#memoryBytes} at which commands that write values may no longer
   * be proposed. The remaining memory always has room for deletions, and for up to 8 MiB of
   * commands that were already proposed.
   *
   * @param most the maximum off-heap memory of the state, in bytes
   */
  public static long fullAt(long most) {
    return Math.max(0, most - most / HEADROOM_PART - HEADROOM_BYTES);
  }
}
