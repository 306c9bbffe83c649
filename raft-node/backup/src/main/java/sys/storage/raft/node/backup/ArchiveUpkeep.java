package sys.storage.raft.node.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.export.LogMark;

/**
 * Keeps an archive small: deletes the log files that no restore needs, and merges small files. One
 * run can take many minutes, so it must not run on the thread of the {@link LogArchiver}.
 *
 * @param backupInterval how often to take a backup if the retention counts the archiver's backups.
 *     Without new backups, no log file would ever expire
 * @param mergedFiles this many small files are merged even if they are small together
 */
public record ArchiveUpkeep(
    BackupSource calls,
    BackupStore store,
    InstantSource clock,
    ArchiveOptions options,
    Retention retention,
    Duration backupInterval,
    int mergedFiles) {

  private static final Logger log = LoggerFactory.getLogger(ArchiveUpkeep.class);

  /** Files below this size are merged, until they reach this size together. */
  private static final long SMALL_BYTES = 4 << 20;

  /**
   * Does all that is due. Frees space before it needs any, because the store may be full.
   *
   * @param folder the folder with the cluster's backups
   * @throws IOException when a step fails. No entry is lost, and the next run continues
   */
  public void run(String folder) throws IOException, InterruptedException {
    String logFolder = ArchivedLog.folder(folder);
    // List the files before the backups, so that each listed file's backup is listed too.
    List<ArchivedLog> files = ArchivedLog.list(store, logFolder, options.owner());
    boolean takesBackups = retention.series() == Retention.Series.BY_ARCHIVER;
    if (takesBackups) {
      new BackupCleanup(store, retention, options.owner(), Set.of(), clock).run(folder);
    }
    List<Manifest> backups = BackupFolder.read(store, folder).ownedBy(options.owner());
    long needed = retention.logNeededAfter(backups);
    delete(files.stream().filter(file -> file.last() < needed).toList());
    store.deleteAbandoned(logFolder);
    if (takesBackups && isBackupDue(backups)) {
      log.info(
          "took the backup {}",
          options.takeBackup(calls, store, clock, /* startsHistory= */ false).name());
    }
    mergeSmall(logFolder, files.stream().filter(file -> file.last() >= needed).toList());
  }

  /**
   * A file that cannot be deleted, for example because it is locked, does not protect the others.
   */
  private void delete(List<ArchivedLog> files) {
    var problems = new ArrayList<String>();
    for (ArchivedLog file : files) {
      try {
        store.delete(file.name());
      } catch (IOException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    if (!problems.isEmpty()) {
      log.warn("cannot delete {} archived log files: {}", problems.size(), problems.getFirst());
    }
  }

  /** The {@link LogArchiver} takes the first backup of an empty folder. */
  private boolean isBackupDue(List<Manifest> backups) {
    Instant now = clock.instant();
    return !backups.isEmpty()
        && backups.stream()
            .filter(Manifest::takenByArchiver)
            .allMatch(it -> Duration.between(it.taken(), now).abs().compareTo(backupInterval) >= 0);
  }

  private void mergeSmall(String logFolder, List<ArchivedLog> files) throws IOException {
    record End(long history, LogMark entry) {}
    Map<End, List<ArchivedLog>> runsByEnd = new HashMap<>();
    for (ArchivedLog file : files) {
      if (file.link().isEmpty()
          || file.sizeBytes() >= SMALL_BYTES
          || !file.owner().equals(options.owner())) {
        continue;
      }
      List<ArchivedLog> run =
          Objects.requireNonNullElseGet(
              runsByEnd.remove(new End(file.history(), file.link().get().previous())),
              ArrayList::new);
      run.add(file);
      if (run.size() >= mergedFiles
          || run.stream().mapToLong(ArchivedLog::sizeBytes).sum() >= SMALL_BYTES) {
        merge(logFolder, run);
      } else {
        runsByEnd.put(new End(file.history(), file.link().get().last()), run);
      }
    }
  }

  /** Writes the merged file before deleting the small ones, so every entry is always in a file. */
  private void merge(String logFolder, List<ArchivedLog> run) throws IOException {
    var draft =
        new ArchivedLog.Draft(
            run.getFirst().history(), run.getFirst().link().orElseThrow().previous());
    try {
      for (ArchivedLog file : run) {
        var _ =
            file.read(
                store,
                (entry, committed) -> {
                  draft.add(List.of(entry), committed);
                  return true;
                });
      }
    } catch (UnusableBackupException e) {
      log.warn("{}", e.getMessage());
      return;
    }
    String merged = draft.write(store, logFolder, options.owner());
    delete(run.stream().filter(file -> !file.name().equals(merged)).toList());
  }
}
