package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.backup.store.BackupStore;

/**
 * The backups of one folder, and the times that its log covers. Only manifests and file names are
 * read, so this needs no key, and notices no damage inside a file.
 *
 * @param spans oldest first. A backup that no log continues covers a single moment
 */
record RestorableTimes(BackupFolder folder, List<Span> spans) {

  record Span(Instant from, Instant until) {}

  static RestorableTimes of(BackupStore store, String name) throws IOException {
    BackupFolder folder = BackupFolder.read(store, name);
    var checkpoints = new HashMap<Owner, List<ArchiveCheckpoint>>();
    var logs = new HashMap<Owner, List<ArchivedLog>>();
    var spans = new ArrayList<Span>();
    Optional<Manifest> previous = Optional.empty();
    long reached = 0;
    for (Manifest backup : folder.startingPoints(Owner.NONE)) {
      Owner owner = backup.owner();
      if (!logs.containsKey(owner)) {
        checkpoints.put(owner, ArchiveCheckpoint.read(store, ArchivedLog.folder(name), owner));
        logs.put(owner, ArchivedLog.list(store, ArchivedLog.folder(name), owner));
      }
      boolean continues =
          reached >= backup.index()
              && previous
                  .filter(it -> it.owner().shares(owner) && it.history().equals(backup.history()))
                  .isPresent();
      Instant from = continues ? spans.removeLast().from() : backup.taken();
      reached = lastIndex(backup, logs.getOrDefault(owner, List.of()));
      spans.add(new Span(from, until(backup, reached, checkpoints.getOrDefault(owner, List.of()))));
      previous = Optional.of(backup);
    }
    return new RestorableTimes(folder, spans);
  }

  private static long lastIndex(Manifest backup, List<ArchivedLog> files) {
    long index = backup.index();
    for (ArchivedLog file : files) {
      if (file.history() == backup.history().orElse(0L) && file.first() <= index + 1) {
        index = Math.max(index, file.last());
      }
    }
    return index;
  }

  private static Instant until(
      Manifest backup, long lastIndex, List<ArchiveCheckpoint> checkpoints) {
    return checkpoints.stream()
        .filter(
            it -> it.lastEntry().index() >= backup.index() && it.lastEntry().index() <= lastIndex)
        .map(ArchiveCheckpoint::time)
        .filter(backup.taken()::isBefore)
        .max(Comparator.naturalOrder())
        .orElse(backup.taken());
  }

  /** The last time that can be restored; empty if there is no backup. */
  Optional<Instant> end() {
    return spans.stream().map(Span::until).max(Comparator.naturalOrder());
  }
}
