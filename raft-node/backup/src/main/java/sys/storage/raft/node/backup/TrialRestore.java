package sys.storage.raft.node.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.state.StateHash;

/**
 * Verifies a backup before it is needed. The backup is restored into a temporary member, by the
 * same code that restores a new cluster. The member has no ports and is deleted afterwards.
 */
final class TrialRestore {

  private static final Logger log = LoggerFactory.getLogger(TrialRestore.class);

  private final BackupStore store;
  private final Path directory;

  /**
   * Prepares a trial restore.
   *
   * @param directory the member's data directory, which is deleted before and after the trial
   */
  TrialRestore(BackupStore store, Path directory) {
    this.store = store;
    this.directory = directory;
  }

  /**
   * The contents of a restored backup.
   *
   * @param compared whether the restored state was compared with the hash in the manifest; if not,
   *     only the checksums were verified
   */
  record Found(long revision, long keys, boolean compared) {}

  /**
   * Restores the backup and verifies the restored state.
   *
   * @throws UnusableBackupException when the backup is missing, or does not hold the state that was
   *     backed up
   * @throws IOException when the trial could not be completed
   */
  Found run(String backup) throws IOException, InterruptedException {
    clear();
    try {
      StoredBackup stored = StoredBackup.find(store, backup);
      try (TrialMember blank = TrialMember.start(directory)) {
        try (OutputStream file = Files.newOutputStream(blank.arrivingBackup())) {
          stored.read((_, part) -> file.write(part));
        }
        blank.restore(UUID.randomUUID());
      }
      try (TrialMember member = TrialMember.start(directory)) {
        boolean compared = compare(backup, stored.manifest(), member);
        member.awaitLeadership();
        return new Found(
            stored.manifest().map(Manifest::revision).orElseGet(member::revision),
            member.keys(),
            compared);
      }
    } finally {
      try {
        clear();
      } catch (IOException e) {
        log.warn("cannot delete {}: {}", directory, e.toString());
      }
    }
  }

  /** Checks the restored state against the manifest's hash. Returns false if there is no hash. */
  private static boolean compare(String backup, Optional<Manifest> manifest, TrialMember member)
      throws UnusableBackupException {
    Optional<String> expected = manifest.flatMap(Manifest::stateHash);
    if (expected.isEmpty()) {
      return false;
    }
    Optional<String> found = member.restoredHash(manifest.get().index()).map(StateHash::text);
    if (!found.equals(expected)) {
      throw new UnusableBackupException(
          "%s does not match the keys, leases or users that its cluster had: restore another backup"
              .formatted(backup));
    }
    return true;
  }

  private void clear() throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
