package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.backup.store.StoreException;

/**
 * Tracks the backups that may have data, but no manifest yet. Each has an empty file {@code
 * NAME.unfinished}. Data without that file is never deleted: a user may have put it there, or it
 * may be all that is left of a backup.
 */
record UnfinishedBackups(BackupStore store) {

  private static final Logger log = LoggerFactory.getLogger(UnfinishedBackups.class);
  private static final String MARKER = ".unfinished";

  /** A manifest follows its data within minutes. */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  /** Returns whether a name without a manifest is free for data, and frees it if it can. */
  boolean free(String backup) throws IOException {
    return store.size(backup + Manifest.DATA).isEmpty()
        || (store.size(backup + MARKER).isPresent() && tryToDelete(backup + Manifest.DATA));
  }

  void begin(String backup) throws IOException {
    if (store.size(backup + MARKER).isEmpty()) {
      store.write(backup + MARKER, new byte[0]);
    }
  }

  /** Call it when the manifest is stored. */
  void end(String backup) {
    var _ = tryToDelete(backup + MARKER);
  }

  /** Call it after a failure. The marker stays if the data may have been stored. */
  void giveUp(String backup) {
    try {
      if (store.size(backup + Manifest.DATA).isEmpty()) {
        end(backup);
      }
    } catch (StoreException e) {
      log.debug("{} stays marked as unfinished: {}", backup, e.getMessage());
    }
  }

  /** Deletes what interrupted backups have left in a folder, as far as the store allows. */
  void deleteAbandoned(String folder, Instant now) throws IOException {
    try {
      store.deleteAbandoned(folder);
    } catch (StoreException e) {
      log.warn("cannot delete unfinished uploads: {}", e.getMessage());
    }
    Map<String, BackupStore.Listed> files = store.files(folder);
    for (Map.Entry<String, BackupStore.Listed> marker : files.entrySet()) {
      if (!marker.getKey().endsWith(MARKER)) {
        continue;
      }
      String backup = marker.getKey().substring(0, marker.getKey().length() - MARKER.length());
      Instant written =
          Optional.ofNullable(files.get(backup + Manifest.DATA))
              .orElse(marker.getValue())
              .written();
      if (written.plus(ABANDONED_AFTER).isBefore(now)
          && (files.containsKey(Manifest.file(backup)) || deleteUnlessComplete(backup))) {
        end(backup);
      }
    }
  }

  /** A listing can be stale, so the store is asked for the manifest itself. */
  private boolean deleteUnlessComplete(String backup) throws IOException {
    return store.size(Manifest.file(backup)).isPresent() || tryToDelete(backup + Manifest.DATA);
  }

  private boolean tryToDelete(String file) {
    try {
      store.delete(file);
      return true;
    } catch (StoreException e) {
      log.debug("{} stays for now: {}", file, e.getMessage());
      return false;
    }
  }
}
