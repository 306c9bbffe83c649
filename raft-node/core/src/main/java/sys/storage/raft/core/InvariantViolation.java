package sys.storage.raft.core;

/**
 * Signals a state that the protocol rules out, caused by a bug or by a disk that lost fsynced data.
 * Continuing could lose acknowledged writes, so the node stops. A restart loses no data.
 */
public final class InvariantViolation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final boolean lostEntries;

  public InvariantViolation(String message) {
    this(message, false);
  }

  private InvariantViolation(String message, boolean lostEntries) {
    super(message);
    this.lostEntries = lostEntries;
  }

  static InvariantViolation ofLostEntries(String message) {
    return new InvariantViolation(message, true);
  }

  /** Whether the disk lacks entries that it had confirmed. A restart does not bring them back. */
  public boolean hasLostEntries() {
    return lostEntries;
  }
}
