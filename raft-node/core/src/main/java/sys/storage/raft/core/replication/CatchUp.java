package sys.storage.raft.core.replication;

/**
 * A peer's way from the start of a snapshot transfer to the end of the log. While the peer moves,
 * the leader keeps what the peer still needs (rule 40 in docs/internals/protocol.md).
 */
public final class CatchUp {

  /** Covers a reconnect, and the time in which the peer verifies a large file. */
  private static final int PATIENCE_TIMEOUTS = 60;

  /** A peer that answers heartbeats gets more time, because they can overtake slow data. */
  private static final int FACTOR_WHILE_ANSWERING = 10;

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

  /** Nothing is on its way to the peer any more. */
  public void linkBroken(long nowNanos) {
    stalled |= nowNanos - movedNanos > patienceNanos;
  }

  /** The peer has answered a heartbeat that was sent after the last data. */
  public void heartbeatAnswered(long nowNanos) {
    stalled |= nowNanos - movedNanos > FACTOR_WHILE_ANSWERING * patienceNanos;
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
