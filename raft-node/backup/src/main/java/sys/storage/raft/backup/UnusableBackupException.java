package sys.storage.raft.backup;

import java.io.IOException;
import java.io.Serial;
import sys.storage.raft.backup.encryption.DecryptionException;

/** Thrown when one file cannot be used, although others may. A retry would not help. */
public sealed class UnusableBackupException extends IOException {

  @Serial private static final long serialVersionUID = 1;

  UnusableBackupException(String message) {
    super(message);
  }

  static UnusableBackupException of(DecryptionException failure) {
    String message = String.valueOf(failure.getMessage());
    return failure.isDamage() ? new UnusableBackupException(message) : new Inaccessible(message);
  }

  /** The file may be intact, but the store refuses to read it, or its key is not at hand. */
  static final class Inaccessible extends UnusableBackupException {

    @Serial private static final long serialVersionUID = 1;

    Inaccessible(String message) {
      super(message);
    }
  }
}
