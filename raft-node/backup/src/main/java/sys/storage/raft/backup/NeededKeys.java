package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.backup.encryption.BackupKeys;
import sys.storage.raft.backup.store.BackupStore;

/** Notices when the key file lacks a key that an owner's backups need. Not thread-safe. */
final class NeededKeys {

  /** How soon a missing key counts as unneeded once its backups have expired. */
  private static final Duration WHILE_MISSING = Duration.ofMinutes(5);

  private final BackupStore store;
  private final Owner owner;
  private BackupKeys checked = BackupKeys.NONE;
  private Instant checkedAt = Instant.EPOCH;
  private Optional<String> missing = Optional.empty();

  NeededKeys(BackupStore store, Owner owner) {
    this.store = store;
    this.owner = owner;
  }

  /** The label of the newest key that is needed and missing. */
  Optional<String> missing() {
    return missing;
  }

  /**
   * Reads the folder again if the keys have changed. Returns true if they no longer open the backup
   * that a restore begins with.
   */
  boolean haveLostTheNewestBackup(String folder, Instant now) throws IOException {
    BackupKeys keys = store.keys();
    if (keys.equals(checked)
        && (missing.isEmpty() || now.isBefore(checkedAt.plus(WHILE_MISSING)))) {
      return false;
    }
    List<Optional<String>> lacking =
        BackupFolder.read(store, folder).startingPoints(owner).reversed().stream()
            .map(backup -> backup.key().filter(label -> !keys.has(label)))
            .toList();
    missing = lacking.stream().flatMap(Optional::stream).findFirst();
    checked = keys;
    checkedAt = now;
    return !lacking.isEmpty() && lacking.getFirst().isPresent();
  }
}
