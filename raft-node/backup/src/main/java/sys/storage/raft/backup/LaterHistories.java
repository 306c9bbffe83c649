package sys.storage.raft.backup;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.admin.export.LogMark;

/**
 * Finds the histories that another archiver has begun in the same folder. Their backups hide the
 * files of all earlier histories from a restore (rule 31 in docs/internals/protocol.md). Not
 * thread-safe.
 */
final class LaterHistories {
  private final BackupStore store;
  private final Owner owner;

  /** The manifests that need not be read again. A folder may have thousands. */
  private final Set<String> known = new HashSet<>();

  LaterHistories(BackupStore store, Owner owner) {
    this.store = store;
    this.owner = owner;
  }

  /** Skips backups that the archiver has considered at its start. */
  void ignore(BackupFolder considered) {
    considered.backups().forEach(backup -> known.add(Manifest.file(backup.name())));
    considered.unreadable().forEach(it -> known.add(it.file()));
  }

  /**
   * Returns an empty draft of the latest history, or empty if the current draft is of that history.
   * The draft begins early enough to continue the current draft and each backup of a later history.
   */
  Optional<ArchivedLog.Draft> join(String folder, ArchivedLog.Draft current) throws IOException {
    long latest = current.history();
    LogMark from = current.last();
    for (String file : store.list(folder)) {
      if (!Manifest.isOne(file) || known.contains(file)) {
        continue;
      }
      try {
        Optional<Manifest> later =
            Manifest.read(store, file)
                .filter(it -> it.owner().shares(owner))
                .filter(it -> it.history().orElse(0L) > current.history());
        if (later.isEmpty()) {
          known.add(file);
          continue;
        }
        latest = Math.max(latest, later.get().history().orElseThrow());
        if (later.get().index() < from.index()) {
          from = later.get().lastEntry(store);
        }
      } catch (UnusableBackupException _) {
        known.add(file); // No restore starts from a backup that cannot be read.
      }
    }
    return latest > current.history()
        ? Optional.of(new ArchivedLog.Draft(latest, from))
        : Optional.empty();
  }
}
