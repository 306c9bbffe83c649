package sys.storage.raft.backup.encryption;

import java.io.IOException;
import java.io.Serial;

/** Thrown when an encrypted file cannot be opened or read to its end. */
public final class DecryptionException extends IOException {

  @Serial private static final long serialVersionUID = 1;

  private final boolean isDamage;

  DecryptionException(String message, boolean isDamage) {
    super(message);
    this.isDamage = isDamage;
  }

  /** Whether the file is at fault. Otherwise another key would open it. */
  public boolean isDamage() {
    return isDamage;
  }
}
