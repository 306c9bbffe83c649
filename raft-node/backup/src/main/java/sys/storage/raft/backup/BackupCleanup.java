package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.backup.store.BackupStore;

/**
 * Deletes expired backups, and records what it has deleted and what it could not delete. A failure
 * stops neither the other deletions nor the caller. Not thread-safe.
 */
public final class BackupCleanup {

  /** More names would not fit into the termination message of a container. */
  static final int MOST_NAMES = 30;

  private static final Logger log = LoggerFactory.getLogger(BackupCleanup.class);

  private final BackupStore store;
  private final Retention retention;
  private final Owner owner;
  private final Set<String> spared;
  private final InstantSource clock;
  private final Set<String> deleted = new TreeSet<>();
  private final Set<String> problems = new TreeSet<>();

  /**
   * Prepares a cleanup.
   *
   * @param spared backups that are kept even if they have expired, such as the newest verified one
   */
  public BackupCleanup(
      BackupStore store,
      Retention retention,
      Owner owner,
      Set<String> spared,
      InstantSource clock) {
    this.store = store;
    this.retention = retention;
    this.owner = owner;
    this.spared = spared;
    this.clock = clock;
  }

  /** Deletes the expired backups of a folder, oldest first. */
  public void run(String folder) {
    problems.clear();
    try {
      BackupFolder found = BackupFolder.read(store, folder);
      problems.addAll(found.problems());
      List<Manifest> own = found.ownedBy(owner);
      Instant retained = retention.retainedSince(found.refusedTimes(), own, clock.instant());
      for (Manifest backup : retention.expired(own, clock.instant())) {
        if (backup.taken().isBefore(retained)
            && !spared.contains(backup.name())
            && deleted.size() < MOST_NAMES) {
          delete(backup.name());
        }
      }
    } catch (IOException e) {
      problems.add("cannot look for expired backups: " + e.getMessage());
    }
    problems.forEach(problem -> log.warn("{}", problem));
  }

  private void delete(String backup) {
    try {
      // Delete the data first. After an interruption, the next run finds the manifest and retries.
      store.delete(backup + Manifest.DATA);
      deleted.add(backup);
      store.delete(Manifest.file(backup));
    } catch (IOException e) {
      problems.add("cannot delete %s: %s".formatted(backup, e.getMessage()));
    }
  }

  /** Counts those of the given backups as deleted whose data an earlier run has deleted. */
  void check(List<String> backups) {
    try {
      for (String backup : backups) {
        if (deleted.size() < MOST_NAMES && store.size(backup + Manifest.DATA).isEmpty()) {
          deleted.add(backup);
        }
      }
    } catch (IOException e) {
      problems.add("cannot check which backups still exist: " + e.getMessage());
    }
  }

  /** The backups that no longer exist. */
  public List<String> deleted() {
    return List.copyOf(deleted);
  }

  /** What the latest run could not read or delete. */
  public List<String> problems() {
    return List.copyOf(problems);
  }
}
