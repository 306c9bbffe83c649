package sys.storage.raft.core.replication;

/**
 * A peer's way from the start of a snapshot transfer to the end of the log. While the peer moves,
 * the leader keeps what the peer still needs (rule 40 in docs/internals/protocol.md).
 */
public final class CatchUp {

  /** Covers a reconnect, and the time in which the peer verifies a large file. */
  private static final int PATIENCE_TIMEOUTS = 60;

  private final long patienceNanos;
  private int attempts;
  private long movedNanos;
  private boolean stalled;

  public CatchUp(long electionTimeoutNanos) {
    this.patienceNanos = PATIENCE_TIMEOUTS * electionTimeoutNanos;
  }

  /** A transfer begins. Starting over is no progress. */
  public void begin(long nowNanos) {
    if (attempts == 0) {
      moved(nowNanos);
    }
    attempts++;
  }

  /** The peer has acknowledged further bytes or entries. */
  public void moved(long nowNanos) {
    movedNanos = nowNanos;
    stalled = false;
  }

  /**
   * Nothing is on its way to the peer, because the link is empty or broken. Time alone never ends a
   * catch-up, because a slow link may need any time for one message.
   */
  public void linkIdle(long nowNanos) {
    stalled = nowNanos - movedNanos > patienceNanos;
  }

  public void end() {
    attempts = 0;
  }

  public boolean isMoving() {
    return attempts > 0 && !stalled;
  }

  /** How many transfers have begun since the peer was last up to date. */
  public int attempts() {
    return attempts;
  }
}
