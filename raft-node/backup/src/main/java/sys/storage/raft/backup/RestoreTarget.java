package sys.storage.raft.backup;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;
import sys.storage.raft.backup.store.BackupStore;

/**
 * What a user's name for a backup stands for.
 *
 * @param name a backup, another file, or a folder
 */
record RestoreTarget(String name, PointInTimeOptions moment) {

  /**
   * Resolves a name. That of a folder or of a cluster, without a moment, means the latest state.
   *
   * @param restored the new cluster, which may have the old one's name and a folder already
   * @throws UnusableBackupException when the store has no such cluster, or several
   */
  static RestoreTarget of(
      BackupStore store, String given, PointInTimeOptions moment, Optional<UUID> restored)
      throws IOException {
    String name = given.replaceAll("^/+|/+$", "");
    if (name.contains("/") || store.size(name).isPresent()) {
      return new RestoreTarget(name, moment);
    }
    return new RestoreTarget(
        folder(store, name, restored), moment.isGiven() ? moment : PointInTimeOptions.latest());
  }

  private static String folder(BackupStore store, String name, Optional<UUID> restored)
      throws IOException {
    List<String> all =
        BackupFolder.all(store).stream()
            .filter(it -> restored.filter(id -> it.equals(BackupFolder.name(name, id))).isEmpty())
            .toList();
    List<String> matching =
        all.contains(name)
            ? List.of(name)
            : all.stream().filter(it -> BackupFolder.cluster(it).equals(name)).toList();
    if (matching.isEmpty()) {
      throw new UnusableBackupException(
          "there is no backup %s in %s, and no such cluster or folder: raft-node backups lists what is there%s"
              .formatted(name, store.describe(), store.adviceIfMissing()));
    }
    if (matching.size() > 1) {
      var choices = new StringJoiner(", ");
      for (String folder : matching) {
        choices.add(
            folder
                + RestorableTimes.of(store, folder).end().map(" (until %s)"::formatted).orElse(""));
      }
      throw new UnusableBackupException(
          "%s has several clusters with the name %s, so name one folder: %s"
              .formatted(store.describe(), name, choices));
    }
    return matching.getFirst();
  }
}
