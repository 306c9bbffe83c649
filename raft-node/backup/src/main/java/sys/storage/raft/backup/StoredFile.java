package sys.storage.raft.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.OptionalLong;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.StoreException;

/**
 * Reads a file, and tells what is wrong with this file alone from a failure of the whole store. The
 * methods throw {@link UnusableBackupException.Inaccessible} if the store refuses the file, and
 * {@link NoSuchFileException} if it has been deleted meanwhile.
 */
record StoredFile(BackupStore store, String name) {

  OptionalLong size() throws IOException {
    try {
      return store.size(name);
    } catch (StoreException e) {
      throw explained(e);
    }
  }

  byte[] read(long offset, int length) throws IOException {
    try {
      return length == 0 ? new byte[0] : store.read(name, offset, length);
    } catch (StoreException e) {
      throw explained(e);
    }
  }

  private IOException explained(StoreException failure) {
    return switch (failure.kind()) {
      case REFUSED ->
          new UnusableBackupException.Inaccessible(
              "cannot read %s: %s".formatted(name, failure.getMessage()));
      case MISSING -> new NoSuchFileException(name);
      default -> failure;
    };
  }
}
