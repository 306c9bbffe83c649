package sys.storage.raft.node.backup;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.snapshot.EtcdctlSnapshotFormat;

/**
 * A backup in a store. The data is read part by part and checked against the manifest.
 *
 * @param file the name of the data file
 * @param manifest empty for a file that another tool has written
 */
record StoredBackup(BackupStore store, String file, long sizeBytes, Optional<Manifest> manifest) {

  /** The part size for a file that has no manifest to define its parts. */
  private static final int UNCHECKED_PART_BYTES = 16 << 20;

  /** Receives the parts in order. */
  interface Taker {
    void take(long offset, byte[] part) throws IOException, InterruptedException;
  }

  /**
   * Finds a backup.
   *
   * @param name the name of a backup, or of any file that {@code etcdctl snapshot save} has written
   * @throws UnusableBackupException when the backup is missing or damaged
   */
  static StoredBackup find(BackupStore store, String name) throws IOException {
    Optional<Manifest> manifest = Manifest.read(store, Manifest.file(name));
    String file = manifest.isPresent() ? name + Manifest.DATA : name;
    OptionalLong size = store.size(file);
    if (size.isEmpty()) {
      throw new UnusableBackupException(
          "there is no backup %s in %s".formatted(name, store.describe()));
    }
    if (manifest.isPresent() && manifest.get().sizeBytes() != size.getAsLong()) {
      throw new UnusableBackupException(
          "%s has %d bytes, but had %d when it was created: it is damaged"
              .formatted(file, size.getAsLong(), manifest.get().sizeBytes()));
    }
    if (manifest.isPresent() && !manifest.get().hasAllParts()) {
      throw new UnusableBackupException(
          "%s is damaged: its list of parts does not match the backup"
              .formatted(Manifest.file(name)));
    }
    return new StoredBackup(store, file, size.getAsLong(), manifest);
  }

  /** Whether the backup may lack acknowledged writes. */
  boolean isUnconfirmed() throws IOException {
    return manifest.isPresent()
        ? !manifest.get().confirmed()
        : EtcdctlSnapshotFormat.isUnconfirmed(
            sizeBytes, (at, length) -> store.read(file, at, length));
  }

  /**
   * Passes all parts of the data file to the taker.
   *
   * @throws UnusableBackupException when the checksum of a part does not match the manifest
   */
  void read(Taker taker) throws IOException, InterruptedException {
    int partBytes = manifest.map(Manifest::partBytes).orElse(UNCHECKED_PART_BYTES);
    var progress = new ProgressLog("reading " + file, sizeBytes);
    int number = 0;
    for (long at = 0; at < sizeBytes; number++) {
      byte[] part = store.read(file, at, (int) Math.min(partBytes, sizeBytes - at));
      if (part.length == 0) {
        throw new IOException(file + " was truncated while it was being read");
      }
      if (manifest.isPresent()) {
        check(manifest.get(), number, part);
      }
      taker.take(at, part);
      at += part.length;
      progress.reached(at);
    }
  }

  private static void check(Manifest manifest, int number, byte[] part) throws IOException {
    if (!manifest.parts().get(number).equals(BackupTaker.sha256(part))) {
      throw new UnusableBackupException(
          "%s is damaged: the checksum of part %d has changed since the backup was taken; restore another backup"
              .formatted(manifest.name(), number + 1));
    }
  }
}
