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
 * Restores a backup by the way that a new cluster takes, into a member that nobody can reach and
 * that is gone afterwards. So a backup is known to be good before anybody needs it.
 */
final class Trial {

  private static final Logger log = LoggerFactory.getLogger(Trial.class);

  private final BackupStore store;
  private final Path directory;

  /**
   * @param directory of the member: what is in it goes, before and afterwards
   */
  Trial(BackupStore store, Path directory) {
    this.store = store;
    this.directory = directory;
  }

  /**
   * What a backup holds.
   *
   * @param compared whether its state was compared with what was recorded; if not, only its
   *     checksums were
   */
  record Found(long revision, long keys, boolean compared) {}

  /**
   * Restores it.
   *
   * @throws UnusableBackupException when it is not there, or does not hold what was backed up
   * @throws IOException when that could not be found out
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

  /** Returns whether anything was recorded. */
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
