package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import sys.storage.raft.backup.store.BackupStore;

/**
 * The backups in one folder. A manifest that is damaged, or that the store refuses to read, makes
 * only its own backup unusable.
 *
 * @param backups the complete backups, oldest first
 * @param unreadable the other manifests
 * @param files all files of the folder
 * @param archive the archived log, which is listed only if a manifest is unreadable
 */
record BackupFolder(
    List<Manifest> backups,
    List<Unreadable> unreadable,
    Set<String> files,
    List<ArchivedLog> archive) {

  /**
   * A manifest that cannot be read.
   *
   * @param mayReturn whether it is refused and not damaged, as in cold storage
   */
  record Unreadable(String file, Instant written, boolean mayReturn, String problem) {}

  /**
   * Returns the folder for a cluster's backups. Clusters with the same name get different folders,
   * for example in two regions, or before and after a restore.
   */
  static String name(String cluster, UUID id) {
    return cluster + "-" + id.toString().substring(0, 8);
  }

  /** Returns the folders of all clusters in a store. */
  static List<String> all(BackupStore store) throws IOException {
    return store.folders().stream().filter(it -> it.matches(".+-[0-9a-f]{8}")).toList();
  }

  /** Returns the name of a folder's cluster. */
  static String cluster(String folder) {
    return folder.substring(0, folder.lastIndexOf('-'));
  }

  /** Returns the folder in the name of a backup. */
  static String of(String backup) {
    return backup.split("/", 2)[0];
  }

  static BackupFolder read(BackupStore store, String folder) throws IOException {
    var backups = new ArrayList<Manifest>();
    var unreadable = new ArrayList<Unreadable>();
    Map<String, BackupStore.Listed> files = store.files(folder);
    for (Map.Entry<String, BackupStore.Listed> file : files.entrySet()) {
      try {
        if (Manifest.isOne(file.getKey())) {
          Manifest.read(store, file.getKey()).ifPresent(backups::add);
        }
      } catch (UnusableBackupException e) {
        boolean refused = e instanceof UnusableBackupException.Inaccessible;
        String advice =
            refused
                ? ". Retention cannot expire this backup"
                : ". Delete this file and its .snapshot file";
        unreadable.add(
            new Unreadable(
                file.getKey(), file.getValue().written(), refused, e.getMessage() + advice));
      }
    }
    backups.sort(Manifest.OLDEST_FIRST);
    return new BackupFolder(
        backups,
        unreadable,
        files.keySet(),
        unreadable.isEmpty()
            ? List.of()
            : ArchivedLog.list(store, ArchivedLog.folder(folder), Owner.NONE));
  }

  /** One message for each unreadable manifest. */
  List<String> problems() {
    return unreadable.stream().map(Unreadable::problem).toList();
  }

  /** When the manifests were written that may become readable again. */
  List<Instant> refusedTimes() {
    return unreadable.stream().filter(Unreadable::mayReturn).map(Unreadable::written).toList();
  }

  boolean hasData(Manifest backup) {
    return files.contains(backup.name() + Manifest.DATA);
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

  /**
   * Whether another owner has taken a backup since this backup's owner began. One that ended before
   * is its predecessor.
   */
  boolean hasRivalOf(Manifest backup) {
    return backups.stream()
        .dropWhile(it -> !it.owner().equals(backup.owner()))
        .anyMatch(it -> !it.owner().shares(backup.owner()));
  }

  /** An owner's current {@link Manifest#history}. */
  long history(Owner owner) {
    return LongStream.concat(
            ownedBy(owner).stream().mapToLong(backup -> backup.history().orElse(0L)),
            archive.stream().filter(it -> it.owner().shares(owner)).mapToLong(ArchivedLog::history))
        .max()
        .orElse(0);
  }

  long nextSequence() {
    long last = backups.isEmpty() ? 0 : backups.getLast().sequence().orElse(0L);
    return Math.max(last, sequenceAboveUnreadable()) + 1;
  }

  /**
   * A new backup must rank above those that come back from cold storage. Their sequences are not
   * known, but none can have grown faster than the store's clock in milliseconds. The number of
   * files makes up for a clock that shows only seconds.
   */
  private long sequenceAboveUnreadable() {
    return unreadable.stream()
        .mapToLong(it -> it.written().toEpochMilli() + files.size())
        .max()
        .orElse(0);
  }
}
