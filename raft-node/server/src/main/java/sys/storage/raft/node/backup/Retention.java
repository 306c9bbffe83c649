package sys.storage.raft.node.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import sys.storage.raft.node.backup.store.BackupStore;

/**
 * For how long scheduled backups are kept. One goes when no rule keeps it; the newest of a cluster
 * never does.
 *
 * @param last how many of the newest are kept; 0: their number keeps none
 * @param days for how long one is kept; 0: its age keeps none
 */
record Retention(int last, int days) {

  /** Nothing is ever deleted. */
  boolean isForEver() {
    return last == 0 && days == 0;
  }

  /**
   * Deletes what need not be kept beside a backup that was just made.
   *
   * @param newest is never deleted
   * @return names of the backups that are gone
   * @throws IOException when the store does not let us; the next run goes on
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
    for (Manifest one : expired(found, newest.taken())) {
      // The data first: where this ends halfway, the next run finds the record and goes on.
      store.delete(one.name() + Manifest.DATA);
      store.delete(Manifest.file(one.name()));
      gone.add(one.name());
    }
    return gone;
  }

  /**
   * @param others all but the newest. Their order is that of the log: a clock may have been wrong
   */
  List<Manifest> expired(List<Manifest> others, Instant now) {
    return others.stream()
        .sorted(Comparator.comparingLong(Manifest::index).reversed())
        .skip(Math.max(0, last - 1))
        .filter(one -> days == 0 || Duration.between(one.taken(), now).toDays() >= days)
        .toList();
  }
}
