package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.admin.export.LogMark;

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

  /** After this many refusals in a row, only one file in this many is tried. */
  private static final int MANY_REFUSALS = 100;

  /**
   * Does all that is due. Frees space before it needs any, because the store may be full.
   *
   * @param folder the folder with the cluster's backups
   * @throws IOException when a step fails. No entry is lost, and the next run continues
   */
  public void run(String folder) throws IOException, InterruptedException {
    String logFolder = ArchivedLog.folder(folder);
    // List the files before the backups, so that each listed file's backup is listed too.
    Map<String, BackupStore.Listed> listing = store.files(logFolder);
    List<ArchivedLog> files = ArchivedLog.among(listing, options.owner());
    boolean takesBackups = retention.series() == Retention.Series.BY_ARCHIVER;
    if (takesBackups) {
      new BackupCleanup(store, retention, options.owner(), Set.of(), clock).run(folder);
    }
    BackupFolder found = BackupFolder.read(store, folder);
    List<Manifest> backups = found.ownedBy(options.owner());
    long needed = retention.logNeededAfter(backups.stream().filter(found::hasData).toList());
    Instant neededSince = retention.retainedSince(found.refusedTimes(), backups, clock.instant());
    var _ =
        delete(
            files.stream()
                .filter(file -> file.last() < needed && file.written().isBefore(neededSince))
                .map(ArchivedLog::name)
                .toList(),
            "expired log files");
    // Merging only adds files where the small ones are still locked. The checkpoints show since
    // when that is so.
    Instant lockedSince =
        delete(ArchiveCheckpoint.replaced(listing, options.owner()), "old checkpoints")
            .map(listing::get)
            .map(BackupStore.Listed::written)
            .orElse(Instant.MAX);
    store.deleteAbandoned(logFolder);
    if (takesBackups && isBackupDue(backups, found.refusedTimes())) {
      log.info(
          "took the backup {}",
          options.takeBackup(calls, store, clock, /* startsHistory= */ false).name());
    }
    mergeSmall(
        logFolder,
        files.stream()
            .filter(file -> file.last() >= needed && file.written().isBefore(lockedSince))
            .toList());
  }

  /**
   * A file that cannot be deleted, for example because it is locked, does not protect the others.
   *
   * @return the first of the files at the end of the list that all remain
   */
  private Optional<String> delete(List<String> files, String what) {
    Optional<String> problem = Optional.empty();
    int deleted = 0;
    int keptFrom = 0;
    for (int i = 0; i < files.size(); i += i - keptFrom < MANY_REFUSALS ? 1 : MANY_REFUSALS) {
      try {
        store.delete(files.get(i));
        deleted++;
        keptFrom = i + 1;
      } catch (IOException e) {
        problem = Optional.of(String.valueOf(e.getMessage()));
      }
    }
    if (problem.isPresent()) {
      log.warn("cannot delete {} {} yet: {}", files.size() - deleted, what, problem.get());
    }
    return files.stream().skip(keptFrom).findFirst();
  }

  /** The {@link LogArchiver} takes the first backup of an empty folder. */
  private boolean isBackupDue(List<Manifest> backups, List<Instant> refused) {
    Instant now = clock.instant();
    return !(backups.isEmpty() && refused.isEmpty())
        && Stream.concat(
                backups.stream().filter(Manifest::takenByArchiver).map(Manifest::taken),
                refused.stream())
            .allMatch(taken -> Duration.between(taken, now).abs().compareTo(backupInterval) >= 0);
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
    var _ =
        delete(
            run.stream().map(ArchivedLog::name).filter(it -> !it.equals(merged)).toList(),
            "merged log files");
  }
}
