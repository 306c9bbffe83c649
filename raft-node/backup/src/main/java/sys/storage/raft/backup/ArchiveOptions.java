package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.UUID;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.storage.snapshot.TransferThrottle;

/**
 * The settings of a log archive.
 *
 * @param cluster the prefix of the folder names
 * @param members {@code http://host:port} of the members' admin APIs
 * @param archiver the ID that members show with the archive's progress
 * @param interval how often new entries are written to the store
 * @param patience how long the archiver's own backups wait for a majority
 */
public record ArchiveOptions(
    String cluster,
    List<String> members,
    Owner owner,
    String archiver,
    Duration interval,
    Duration patience) {

  private static final int BACKUP_MIB_PER_SECOND = 64;
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

  /** Takes one of the backups that {@link Manifest#takenByArchiver} recognizes. */
  Manifest takeBackup(
      BackupSource calls, BackupStore store, InstantSource clock, boolean startsHistory)
      throws IOException, InterruptedException {
    var order =
        new BackupTaker.Order(
            cluster,
            "archive-" + STAMP.format(clock.instant()),
            UUID.randomUUID().toString(),
            true,
            owner,
            new BackupTaker.Quorum(patience, false),
            startsHistory);
    return new BackupTaker(calls, store, clock)
        .make(order, members, new TransferThrottle(BACKUP_MIB_PER_SECOND), _ -> {});
  }
}
