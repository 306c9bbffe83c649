package sys.storage.raft.node.backup.store;

import java.io.IOException;
import java.io.Serial;

/** Thrown when an operation on the store fails. The message includes the store's own error. */
public final class StoreException extends IOException {

  @Serial private static final long serialVersionUID = 1;

  public StoreException(String message, Throwable cause) {
    super(message, cause);
  }
}
