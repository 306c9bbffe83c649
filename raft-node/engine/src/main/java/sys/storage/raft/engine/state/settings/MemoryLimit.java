package sys.storage.raft.engine.state.settings;

import java.time.Duration;
import sys.storage.raft.engine.state.StateMachine;
import sys.storage.raft.engine.state.keyspace.history.HistoryRetention;

/** Computes how much of the state's memory may be filled with new data and with history. */
public final class MemoryLimit {

  /**
   * The state's memory is divided by this number to give a reserve that new data may not fill. The
   * reserve is for the history of deletions, and for blocks and keys that are being moved during
   * defragmentation.
   */
  private static final int HEADROOM_PART = 8;

  /** A further reserve, for two commands of maximum size and for the granularity of allocation. */
  private static final long HEADROOM_BYTES = 12 << 20;

  /** The history may take one part in this many of the state's memory. */
  private static final int HISTORY_PART = 4;

  private MemoryLimit() {}

  /**
   * Returns the retention for a state. The retained history is gone well before the state is full,
   * because the memory of its tombstones is freed only gradually.
   *
   * @param most the maximum off-heap memory of the state, in bytes
   */
  public static HistoryRetention retention(Duration time, long most) {
    long full = fullAt(most);
    return new HistoryRetention(time, most / HISTORY_PART, full - full / HEADROOM_PART);
  }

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
