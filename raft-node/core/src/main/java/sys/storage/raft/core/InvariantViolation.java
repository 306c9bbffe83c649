package sys.storage.raft.core;

/**
 * Signals a state that the protocol rules out, caused by a bug or by a disk that lost fsynced data.
 * Continuing could lose acknowledged writes, so the node stops. Restarting the node is safe.
 */
public final class InvariantViolation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public InvariantViolation(String message) {
    super(message);
  }
}
