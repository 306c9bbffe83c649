package sys.storage.raft.node.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import sys.storage.raft.node.backup.store.BackupStore;

/**
 * The retention rules for scheduled backups. A backup is deleted when no rule keeps it. The newest
 * backup of a cluster is never deleted.
 *
 * @param last how many of the newest backups are kept; 0 disables this rule
 * @param days how many days a backup is kept; 0 disables this rule
 */
record Retention(int last, int days) {

  /**
   * The operator deletes a RaftBackup only if the run's result names it. More names would not fit
   * into the termination message of a container.
   */
  private static final int MOST_DELETED_PER_RUN = 30;

  /** Whether both rules are disabled, in which case no backup is ever deleted. */
  boolean isForEver() {
    return last == 0 && days == 0;
  }

  /**
   * Deletes the expired backups in the folder of a backup that was just taken. If there are too
   * many for one run, deletes the oldest ones.
   *
   * @param newest the new backup, which is never deleted
   * @return the names of the deleted backups
   * @throws IOException when the store fails or refuses; the next run deletes the rest
   */
  List<String> apply(BackupStore store, Manifest newest) throws IOException {
    if (isForEver()) {
      return List.of();
    }
    List<Manifest> found =
        Manifest.list(store, newest.name().substring(0, newest.name().indexOf('/'))).stream()
            .filter(it -> it.scheduled() && !it.name().equals(newest.name()))
            .toList();
    var gone = new ArrayList<String>();
    List<Manifest> expired = expired(found, newest.taken());
    int postponed = Math.max(0, expired.size() - MOST_DELETED_PER_RUN);
    for (Manifest one : expired.subList(postponed, expired.size())) {
      // Delete the data first. After an interruption, the next run finds the manifest and retries.
      store.delete(one.name() + Manifest.DATA);
      store.delete(Manifest.file(one.name()));
      gone.add(one.name());
    }
    return gone;
  }

  /**
   * Returns the backups that no rule keeps.
   *
   * @param others all backups but the newest. They are ranked by log index, because a clock may
   *     have been wrong.
   */
  List<Manifest> expired(List<Manifest> others, Instant now) {
    return others.stream()
        .sorted(Comparator.comparingLong(Manifest::index).reversed())
        .skip(Math.max(0, last - 1))
        .filter(one -> days == 0 || Duration.between(one.taken(), now).toDays() >= days)
        .toList();
  }
}
