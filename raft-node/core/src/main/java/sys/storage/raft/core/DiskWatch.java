package sys.storage.raft.core;

/**
 * Detects a hung disk: a write is pending, and none has completed for ten election timeouts. A
 * leader with a hung disk cannot answer clients, because it executes only entries that are on its
 * own disk. Unless it steps down, its heartbeats prevent the election of a working leader.
 *
 * <p>{@link LeaderPace} acts much earlier, but only if the other members are known to do better.
 */
final class DiskWatch {

  static final int PATIENCE_TIMEOUTS = 10;

  private final Node node;

  /** Number of the oldest pending batch; 0 while no write is pending. */
  private long watchedBatch;

  private long waitedNanos;

  DiskWatch(Node node) {
    this.node = node;
  }

  /**
   * Updates the waiting time. Called once per turn, after the disk's confirmations are processed.
   */
  void look() {
    long oldest = node.durability.oldestOpen();
    waitedNanos = oldest != 0 && oldest == watchedBatch ? waitedNanos + node.passed() : 0;
    watchedBatch = oldest;
  }

  boolean isStalled() {
    return waitedNanos >= PATIENCE_TIMEOUTS * node.options.electionTimeoutNanos();
  }
}
