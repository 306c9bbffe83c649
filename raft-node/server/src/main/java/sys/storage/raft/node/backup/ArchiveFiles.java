package sys.storage.raft.node.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.backup.store.BackupStore;

/**
 * Manages the files of an archived log. Merges small files into a large one, and deletes files that
 * no backup needs any more. Not thread-safe.
 */
final class ArchiveFiles {

  private static final Logger log = LoggerFactory.getLogger(ArchiveFiles.class);

  /** Small files are merged, and old ones deleted, after this number of new files. */
  private static final int MANY = 100;

  private static final long SMALL_BYTES = 64 << 10;

  private final BackupStore store;
  private final List<ArchivedLog> small = new ArrayList<>();
  private String folder = "";
  private long written;

  ArchiveFiles(BackupStore store) {
    this.store = store;
  }

  /** The index of the cluster's newest backup; empty when there is none. */
  OptionalLong newestBackup() throws IOException {
    return Manifest.list(store, folder).stream().mapToLong(Manifest::index).max();
  }

  /**
   * Continues with the files that are already in the store.
   *
   * @param backups the folder with the backups of the same cluster
   * @return the index of the last archived entry; empty when there is none
   */
  OptionalLong open(String backups) throws IOException {
    folder = backups;
    small.clear();
    return ArchivedLog.list(store, ArchivedLog.folder(backups)).stream()
        .mapToLong(ArchivedLog::last)
        .max();
  }

  /** Writes the draft as the next file of the log. */
  void add(ArchivedLog.Draft draft) throws IOException {
    ArchivedLog file = draft.write(store, ArchivedLog.folder(folder));
    if (!small.isEmpty() && small.getLast().last() + 1 != file.first()) {
      // A large file or a backup lies between the two files, so they cannot be merged.
      small.clear();
    }
    if (draft.sizeBytes() <= SMALL_BYTES) {
      small.add(file);
    }
    if (++written % MANY == 0) {
      tidy();
    }
  }

  /**
   * Merges small files and deletes obsolete ones. A failure is only logged, because it loses no
   * entry.
   */
  private void tidy() {
    try {
      if (small.size() > 1) {
        merge();
      }
      deleteSurplus();
    } catch (IOException e) {
      log.warn("cannot delete old archive files yet: {}", e.getMessage());
    } finally {
      small.clear();
    }
  }

  /** Writes the merged file before deleting the small ones, so every entry is always in a file. */
  private void merge() throws IOException {
    var draft = new ArchivedLog.Draft();
    for (ArchivedLog file : small) {
      file.read(
          store,
          (entry, committed) -> {
            draft.add(List.of(entry), committed);
            return true;
          });
    }
    ArchivedLog large = draft.write(store, ArchivedLog.folder(folder));
    for (ArchivedLog file : small) {
      if (!file.equals(large)) {
        store.delete(file.name());
      }
    }
  }

  /** Deletes the files that the oldest backup covers completely. No restore needs them. */
  private void deleteSurplus() throws IOException {
    OptionalLong oldest = Manifest.list(store, folder).stream().mapToLong(Manifest::index).min();
    if (oldest.isPresent()) {
      for (ArchivedLog file : ArchivedLog.list(store, ArchivedLog.folder(folder))) {
        if (file.last() <= oldest.getAsLong()) {
          store.delete(file.name());
        }
      }
    }
  }
}
