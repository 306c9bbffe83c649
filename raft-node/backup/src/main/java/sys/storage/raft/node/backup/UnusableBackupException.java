package sys.storage.raft.node.backup;

import java.io.IOException;
import java.io.Serial;

/** Thrown when the backup itself is at fault, not the access to it. A retry would not help. */
public final class UnusableBackupException extends IOException {

  @Serial private static final long serialVersionUID = 1;

  UnusableBackupException(String message) {
    super(message);
  }
}
