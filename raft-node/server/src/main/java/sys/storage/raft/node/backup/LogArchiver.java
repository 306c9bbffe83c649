package sys.storage.raft.node.backup;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.backup.member.LogPage;
import sys.storage.raft.node.backup.store.BackupStore;
import sys.storage.raft.node.snapshot.TransferThrottle;

/**
 * Writes the committed log of a cluster to a store, a few seconds behind the cluster. After a
 * restart, archiving continues after the last stored file. New entries are collected in memory, in
 * an {@link ArchivedLog.Draft}, until they are written as one file. The archiver also takes a
 * backup when the store has none, and when the members have compacted entries that were not
 * archived yet. Not thread-safe.
 */
final class LogArchiver {

  private static final Logger log = LoggerFactory.getLogger(LogArchiver.class);

  /** A draft that reaches this size is written even if the interval has not elapsed. */
  private static final int MOST_BYTES = 8 << 20;

  private static final int BACKUP_MIB_PER_SECOND = 64;

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

  private final MemberAdminClient calls;
  private final BackupStore store;
  private final Clock clock;
  private final Options options;
  private final ArchiveFiles files;
  private final ArchiveSourceSelector sources;

  /** The cluster whose log is being archived; empty until its folder has a backup. */
  private Optional<UUID> clusterId = Optional.empty();

  /** Every write that was acknowledged before this time is in the store or in the draft. */
  private Instant readUntil = Instant.EPOCH;

  /** Every write that was acknowledged before this time is in the store. */
  private Instant storedUntil = Instant.EPOCH;

  private ArchivedLog.Draft draft = new ArchivedLog.Draft();
  private long begunNanos;

  /** The index of the last entry that is in the store or in the draft. */
  private long position;

  /**
   * The settings of an archive.
   *
   * @param cluster the prefix of the folder names
   * @param members {@code http://host:port} of the members' admin APIs
   * @param interval how often new entries are written to the store
   */
  record Options(String cluster, List<URI> members, Duration interval) {}

  LogArchiver(MemberAdminClient calls, BackupStore store, Clock clock, Options options) {
    this.calls = calls;
    this.store = store;
    this.clock = clock;
    this.options = options;
    this.files = new ArchiveFiles(store);
    this.sources = new ArchiveSourceSelector(calls, options.members);
  }

  /**
   * Reads new entries, and writes a file when one is due.
   *
   * @return whether the member has more entries, so that the caller should not pause
   * @throws IOException when members or store fail; the next call continues
   */
  boolean work() throws IOException, InterruptedException {
    writeIfDue(); // Write before reading, so the draft stops growing while the store fails.
    boolean more;
    try {
      more = read();
    } catch (IOException e) {
      write(); // If all members are lost, the draft is the only copy of their last entries.
      throw e;
    }
    writeIfDue();
    return more;
  }

  private void writeIfDue() throws IOException {
    if (draft.isEmpty()
        || draft.sizeBytes() >= MOST_BYTES
        || System.nanoTime() - begunNanos >= options.interval.toNanos()) {
      write();
    }
  }

  /** Writes all entries that were read. */
  void write() throws IOException {
    if (!draft.isEmpty()) {
      files.add(draft);
      draft = new ArchivedLog.Draft();
    }
    storedUntil = readUntil;
  }

  /** The last entry that is in the store, or will be with the next file. */
  long position() {
    return position;
  }

  private boolean read() throws IOException, InterruptedException {
    ArchiveSourceSelector.Source source = sources.get();
    if (!clusterId.equals(Optional.of(source.clusterId()))) {
      open(source.clusterId());
    }
    try {
      return readFrom(source);
    } catch (IOException e) {
      sources.giveUp(source.member());
      if (e instanceof MemberAdminClient.Refused refused && refused.isCompacted()) {
        skipCompacted();
        return true;
      }
      throw e;
    }
  }

  private boolean readFrom(ArchiveSourceSelector.Source source)
      throws IOException, InterruptedException {
    Instant asked = clock.instant();
    String path = "/admin/log/%d?archivedUntil=%d".formatted(position, storedUntil.toEpochMilli());
    LogPage page = LogPage.decode(calls.poll(source.member(), path));
    if (!page.clusterId().equals(source.clusterId())) {
      throw new IOException(
          "%s now belongs to cluster %s".formatted(source.member(), page.clusterId()));
    }
    if (!page.entries().isEmpty()) {
      if (draft.isEmpty()) {
        begunNanos = System.nanoTime();
      }
      draft.add(page.entries(), page.lastCreated());
      position = page.entries().getLast().index();
    }
    if (!page.complete()) {
      return true;
    }
    if (!page.confirmed()) {
      throw new IOException(source.member() + " cannot reach a leader, or lags behind the leader");
    }
    sources.succeeded();
    readUntil = asked;
    return false;
  }

  private void open(UUID id) throws IOException, InterruptedException {
    write(); // The draft belongs to the former cluster of this name.
    clusterId = Optional.empty();
    OptionalLong archived = files.open(BackupTaker.folder(options.cluster, id));
    OptionalLong backup = files.newestBackup();
    // Continue after the last archived entry even if a backup is newer. Skipping ahead to that
    // backup would leave a gap in the archived log.
    position =
        backup.isPresent()
            ? archived.orElse(backup.getAsLong())
            : makeBackup(id, "the backup store has no backup yet");
    clusterId = Optional.of(id);
    log.info("archiving the log from entry {}", position + 1);
  }

  private void skipCompacted() throws IOException, InterruptedException {
    write();
    long backup = files.newestBackup().orElse(0);
    position =
        backup > position
            ? backup
            : makeBackup(clusterId.orElseThrow(), "entry %d was compacted".formatted(position + 1));
  }

  /** Returns the index of the last entry in the new backup. */
  private long makeBackup(UUID id, String why) throws IOException, InterruptedException {
    log.info("taking a backup because {}", why);
    Manifest made =
        new BackupTaker(calls, store, clock)
            .make(
                new BackupTaker.Order(
                    options.cluster,
                    "archive-" + STAMP.format(clock.instant()),
                    UUID.randomUUID().toString(),
                    true),
                options.members,
                new TransferThrottle(BACKUP_MIB_PER_SECOND));
    if (!made.clusterId().equals(id)) {
      sources.giveUp(sources.get().member());
      throw new IOException("the members now belong to cluster " + made.clusterId());
    }
    return made.index();
  }
}
