package sys.storage.raft.node.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.node.snapshot.ProgressListener;
import sys.storage.raft.node.snapshot.StandaloneSnapshotFiles;
import sys.storage.raft.node.state.HistoryLimits;
import sys.storage.raft.node.state.KeyValueState;

/**
 * The state of a cluster at a point in the past. The state is built by replaying the archived log
 * on the last backup before that point. It needs as much memory as a member. Not thread-safe.
 */
final class PointInTimeState implements AutoCloseable {

  private final KeyValueState state = new KeyValueState(HistoryLimits.DEFAULTS);
  private final Manifest backup;

  /** The time of the last replayed entry; empty while the state is still that of the backup. */
  private Optional<Instant> reached = Optional.empty();

  private PointInTimeState(Manifest backup) {
    this.backup = backup;
  }

  /**
   * Loads the backup to start from, and replays the log up to the moment.
   *
   * @param name the name of a backup with its folder; if a moment is given, the folder is enough
   * @param directory a working directory with room for a backup; the temporary file is deleted
   * @throws UnusableBackupException when the state at that moment cannot be recovered
   */
  static PointInTimeState at(
      BackupStore store, String name, PointInTimeOptions moment, Path directory)
      throws IOException, InterruptedException {
    String folder = name.split("/", 2)[0];
    List<Manifest> backups = Manifest.list(store, folder);
    var past =
        new PointInTimeState(
            moment.isGiven() ? newestBefore(store, folder, backups, moment) : named(store, name));
    try {
      past.restore(store, directory);
      if (moment.isGiven()) {
        past.goOn(store, ArchivedLog.folder(folder), backups, moment);
      }
      return past;
    } catch (IOException | InterruptedException | RuntimeException e) {
      past.close();
      throw e;
    }
  }

  private static Manifest named(BackupStore store, String name) throws IOException {
    return Manifest.read(store, Manifest.file(name))
        .orElseThrow(
            () ->
                new UnusableBackupException(
                    "%s has no backup %s".formatted(store.describe(), name)));
  }

  private static Manifest newestBefore(
      BackupStore store, String folder, List<Manifest> backups, PointInTimeOptions moment)
      throws IOException {
    return backups.stream()
        .filter(moment::isReachedFrom)
        .max(Comparator.comparingLong(Manifest::index))
        .orElseThrow(
            () ->
                new UnusableBackupException(
                    "no backup in %s of %s was taken at or before %s"
                        .formatted(folder, store.describe(), moment)));
  }

  private void restore(BackupStore store, Path directory) throws IOException, InterruptedException {
    Path file = Files.createTempFile(directory, "backup", Manifest.DATA);
    try {
      try (OutputStream out = Files.newOutputStream(file)) {
        StoredBackup.find(store, backup.name()).read((_, part) -> out.write(part));
      }
      StandaloneSnapshotFiles.cut(file, EtcdctlSnapshotFormat.check(file, ProgressListener.UNSEEN));
      try (var input = StandaloneSnapshotFiles.open(file)) {
        state.restore(input);
      }
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private void goOn(
      BackupStore store, String folder, List<Manifest> backups, PointInTimeOptions moment)
      throws IOException {
    boolean more = !isReached(moment);
    for (ArchivedLog part : ArchivedLog.list(store, folder)) {
      if (more && part.last() > state.appliedIndex()) {
        if (part.first() > state.appliedIndex() + 1) {
          throw missing(store, part.first(), moment);
        }
        more = part.read(store, (entry, committed) -> execute(entry, committed, moment));
      }
    }
    for (Manifest later : backups) {
      if (more && later.revision() > state.revision()) {
        throw missing(store, later.index(), moment);
      }
    }
    if (moment.revision().isPresent() && !isReached(moment)) {
      throw new UnusableBackupException(
          "the log in %s of %s ends at revision %d%s, before %s"
              .formatted(folder, store.describe(), state.revision(), when(), moment));
    }
  }

  /**
   * Reports a gap: some entries between two backups were never archived. The log cannot be replayed
   * across the gap, so only a later backup can recover a later state.
   */
  private UnusableBackupException missing(BackupStore store, long next, PointInTimeOptions moment) {
    return new UnusableBackupException(
        "cannot recover %s: the archived log in %s has a gap between revision %d%s and entry %d"
            .formatted(moment, store.describe(), state.revision(), when(), next));
  }

  private String when() {
    return reached.map(time -> " at " + time).orElse("");
  }

  private boolean execute(Entry entry, Instant committed, PointInTimeOptions moment)
      throws IOException {
    if (entry.index() <= state.appliedIndex()) {
      return true; // Already applied: files may overlap.
    }
    if (moment.time().filter(committed::isAfter).isPresent()) {
      return false;
    }
    var unused = state.apply(List.of(entry));
    reached = Optional.of(committed);
    return !isReached(moment);
  }

  private boolean isReached(PointInTimeOptions moment) {
    return moment.revision().filter(wanted -> state.revision() >= wanted).isPresent();
  }

  KeyValueState state() {
    return state;
  }

  /** Writes the state as {@code etcdctl snapshot save} would have done at that moment. */
  void save(Path file) throws IOException {
    try (var capture = state.capture()) {
      StandaloneSnapshotFiles.save(file, backup.clusterId(), capture.metadata(), capture);
    }
  }

  @Override
  public void close() {
    state.close();
  }
}
