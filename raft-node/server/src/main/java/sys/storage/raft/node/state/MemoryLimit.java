package sys.storage.raft.node.state;

/** Computes how much of the state's memory may be filled with new data. */
public final class MemoryLimit {

  /**
   * The divisor for the share of the state's memory that is reserved for purposes other than new
   * data: the history of deletions, and blocks and keys that are being moved.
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
