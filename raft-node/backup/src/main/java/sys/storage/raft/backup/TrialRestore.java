package sys.storage.raft.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.disk.DiskTrouble;
import sys.storage.raft.engine.state.read.StateHash;

/**
 * Verifies a backup before it is needed. The backup is restored into a temporary member, by the
 * same code that restores a new cluster. The member has no ports and is deleted afterwards.
 */
final class TrialRestore {

  private final BackupStore store;
  private final Path directory;

  /**
   * Prepares a trial restore.
   *
   * @param directory the working directory, in which the trial creates a {@link TrialDirectory}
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
  record Found(long revision, long keys, boolean compared, boolean unconfirmed) {}

  /**
   * Restores the backup and verifies the restored state.
   *
   * @throws UnusableBackupException when the backup is missing, or does not hold the state that was
   *     backed up
   * @throws IOException when the trial could not be completed
   */
  Found run(String backup) throws IOException, InterruptedException {
    StoredBackup stored = StoredBackup.find(store, backup);
    try (TrialDirectory trial = TrialDirectory.createIn(directory)) {
      long revision;
      try (TrialMember blank = TrialMember.start(trial.data())) {
        try (OutputStream file = Files.newOutputStream(blank.arrivingBackup())) {
          stored.read((_, part) -> file.write(part));
        }
        restore(blank, stored);
        revision = blank.restoredRevision();
      }
      try (TrialMember member = TrialMember.start(trial.data())) {
        boolean compared = compare(backup, stored.manifest(), member);
        member.awaitLeadership();
        return new Found(revision, member.keys(), compared, stored.isUnconfirmed());
      }
    }
  }

  /** An error names the user's file instead of its temporary copy. */
  private static void restore(TrialMember blank, StoredBackup stored) throws IOException {
    try {
      blank.restore(UUID.randomUUID());
    } catch (IOException e) {
      throw new IOException(
          DiskTrouble.of(e).replace(blank.arrivingBackup().toString(), stored.file()), e);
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
}
