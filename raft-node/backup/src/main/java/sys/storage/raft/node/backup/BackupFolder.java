package sys.storage.raft.node.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.node.backup.store.BackupStore;

/**
 * The backups in one folder. A damaged manifest makes only its own backup unusable.
 *
 * @param backups the complete backups, oldest first
 * @param problems one message for each damaged manifest
 */
record BackupFolder(List<Manifest> backups, List<String> problems) {

  /**
   * Returns the folder for a cluster's backups. Clusters with the same name get different folders,
   * for example in two regions, or before and after a restore.
   */
  static String name(String cluster, UUID id) {
    return cluster + "-" + id.toString().substring(0, 8);
  }

  /** Returns the folder in the name of a backup. */
  static String of(String backup) {
    return backup.split("/", 2)[0];
  }

  static BackupFolder read(BackupStore store, String folder) throws IOException {
    var backups = new ArrayList<Manifest>();
    var problems = new ArrayList<String>();
    for (String file : store.list(folder)) {
      try {
        if (Manifest.isOne(file)) {
          Manifest.read(store, file).ifPresent(backups::add);
        }
      } catch (UnusableBackupException e) {
        problems.add(describe(e));
      }
    }
    backups.sort(Manifest.OLDEST_FIRST);
    return new BackupFolder(backups, problems);
  }

  private static String describe(UnusableBackupException damage) {
    return damage.getMessage() + ". Delete this file and its .snapshot file";
  }

  /** Returns the owner of a backup, or none if the name is only that of the folder. */
  Owner ownerOf(String name) {
    return backups.stream()
        .filter(backup -> backup.name().equals(name))
        .map(Manifest::owner)
        .findFirst()
        .orElse(Owner.NONE);
  }

  /** The backups that an owner may use and delete, oldest first. */
  List<Manifest> ownedBy(Owner owner) {
    return backups.stream().filter(backup -> backup.owner().shares(owner)).toList();
  }

  /**
   * The backups from which the archived log is followed, oldest first. An unconfirmed backup may
   * come from a member that is far behind, and must not hide a confirmed backup with later entries.
   */
  List<Manifest> startingPoints(Owner owner) {
    var usable = new ArrayList<Manifest>();
    for (Manifest backup : ownedBy(owner)) {
      if (backup.confirmed() || usable.isEmpty() || backup.index() > usable.getLast().index()) {
        usable.add(backup);
      }
    }
    return usable;
  }

  /** An owner's current {@link Manifest#history}. */
  long history(Owner owner) {
    return ownedBy(owner).stream().mapToLong(backup -> backup.history().orElse(0L)).max().orElse(0);
  }

  long nextSequence() {
    return backups.isEmpty() ? 1 : backups.getLast().sequence().orElse(0L) + 1;
  }
}
