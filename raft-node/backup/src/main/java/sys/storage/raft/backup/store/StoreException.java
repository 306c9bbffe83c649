package sys.storage.raft.backup.store;

import java.io.IOException;
import java.io.Serial;

/** Thrown when an operation on the store fails. The message includes the store's own error. */
public final class StoreException extends IOException {

  @Serial private static final long serialVersionUID = 1;

  /** What a failure says about other calls. */
  public enum Kind {
    /** No answer has arrived, so the call may have taken effect. */
    UNANSWERED,
    /** The store is throttling its callers, or has a passing fault. */
    BUSY,
    /** The file does not exist. */
    MISSING,
    /** The store refuses this call for this file, such as a locked or a cold one. */
    REFUSED,
    /** Other calls will fail too, for example because the credentials are wrong. */
    FAILED
  }

  private final Kind kind;

  public StoreException(String message, Throwable cause) {
    this(Kind.FAILED, message, cause);
  }

  public StoreException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}
