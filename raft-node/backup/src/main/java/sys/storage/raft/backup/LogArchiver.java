package sys.storage.raft.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.backup.store.BackupStore;
import sys.storage.raft.engine.admin.export.ArchiverProgress;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.LogPage;

/**
 * Writes the committed log of a cluster to a store, a few seconds behind the cluster. New entries
 * are collected in memory, in an {@link ArchivedLog.Draft}, until they are written as one file.
 *
 * <p>The archiver takes a backup whenever it cannot continue the stored log: if there is none, if
 * the members have compacted the next entries, or if their volumes were rolled back. {@link
 * ArchiveUpkeep} merges and deletes the files. Not thread-safe, except for {@link #folder}.
 *
 * <p>Two archivers may work at once, because a replaced pod can keep running. Their files overlap.
 */
public final class LogArchiver {

  private static final Logger log = LoggerFactory.getLogger(LogArchiver.class);

  /** A draft that reaches this size is written even if the interval has not elapsed. */
  private static final int MOST_BYTES = 8 << 20;

  /** Writing the checkpoint also proves that the store of an idle cluster still accepts files. */
  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(15);

  /** How often the archiver looks for {@link LaterHistories}. */
  private static final Duration HISTORY_INTERVAL = Duration.ofSeconds(15);

  private final BackupSource calls;
  private final BackupStore store;
  private final InstantSource clock;
  private final ArchiveOptions options;
  private final ArchiveSourceSelector sources;
  private final LaterHistories histories;
  private final NeededKeys keys;

  /** The cluster whose log is being archived. */
  private volatile Optional<UUID> clusterId = Optional.empty();

  /**
   * The entries that are not in the store yet; empty until the archiver knows where to continue.
   */
  private Optional<ArchivedLog.Draft> draft = Optional.empty();

  /** Every write that was acknowledged before this time is in the store or in the draft. */
  private Optional<Instant> readUntil = Optional.empty();

  /** Every write that was acknowledged before this time is in the store. */
  private Optional<Instant> storedUntil = Optional.empty();

  private Instant draftBegun = Instant.EPOCH;
  private Instant checkpointWritten = Instant.EPOCH;
  private Instant historyChecked = Instant.EPOCH;

  public LogArchiver(
      BackupSource calls, BackupStore store, InstantSource clock, ArchiveOptions options) {
    this.calls = calls;
    this.store = store;
    this.clock = clock;
    this.options = options;
    this.histories = new LaterHistories(store, options.owner());
    this.keys = new NeededKeys(store, options.owner());
    this.sources = new ArchiveSourceSelector(calls, options.members());
  }

  /** The folder with the cluster's backups; empty until a member has answered. */
  public Optional<String> folder() {
    return clusterId.map(id -> BackupFolder.name(options.cluster(), id));
  }

  /** The last entry that is in the store, or will be with the next file; 0 if that is not known. */
  public long position() {
    return draft.map(it -> it.last().index()).orElse(0L);
  }

  /**
   * Reads new entries, and writes a file when one is due.
   *
   * @return whether the member has more entries, so that the caller should not pause
   * @throws IOException when members or store fail; the next call continues
   */
  public boolean work() throws IOException, InterruptedException {
    writeIfDue(); // Write before reading, so the draft stops growing while the store fails.
    joinLaterHistory();
    if (draft.isPresent()
        && keys.haveLostTheNewestBackup(folder().orElseThrow(), clock.instant())) {
      log.warn("the key file no longer opens the newest backup");
      leaveLog();
    }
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

  private void joinLaterHistory() throws IOException {
    if (draft.isEmpty() || !hasPassed(HISTORY_INTERVAL, historyChecked)) {
      return;
    }
    historyChecked = clock.instant();
    Optional<ArchivedLog.Draft> joined = histories.join(folder().orElseThrow(), draft.get());
    if (joined.isPresent()) {
      leaveLog();
      draft = joined;
      log.info("another archiver has begun a history: continuing it from entry {}", position() + 1);
    }
  }

  private void writeIfDue() throws IOException {
    if (draft.filter(it -> !it.isEmpty() && it.sizeBytes() < MOST_BYTES).isEmpty()
        || hasPassed(options.interval(), draftBegun)) {
      write();
    }
  }

  /** A clock that was set back must not delay a write. */
  private boolean hasPassed(Duration length, Instant since) {
    return Duration.between(since, clock.instant()).abs().compareTo(length) >= 0;
  }

  /** Writes all entries that were read, and the checkpoint. */
  public void flush() throws IOException {
    checkpointWritten = Instant.EPOCH;
    write();
  }

  private void write() throws IOException {
    if (draft.isEmpty()) {
      return;
    }
    String logFolder = ArchivedLog.folder(folder().orElseThrow());
    LogMark last = draft.get().last();
    if (!draft.get().isEmpty()) {
      var _ = draft.get().write(store, logFolder, options.owner());
      draft = draft.map(ArchivedLog.Draft::next);
    }
    if (readUntil.isPresent()) {
      if (hasPassed(CHECKPOINT_INTERVAL, checkpointWritten)) {
        new ArchiveCheckpoint(last, readUntil.get().toString())
            .write(store, logFolder, options.owner());
        checkpointWritten = clock.instant();
      }
      storedUntil = readUntil;
    }
  }

  private boolean read() throws IOException, InterruptedException {
    ArchiveSourceSelector.Source source = sources.get();
    if (!clusterId.equals(Optional.of(source.clusterId()))) {
      leaveLog();
      storedUntil = Optional.empty();
      clusterId = Optional.of(source.clusterId());
    }
    try {
      if (draft.isEmpty()) {
        draft = Optional.of(start(source));
        log.info("archiving the log from entry {}", position() + 1);
      }
      return readFrom(source, draft.get());
    } catch (IOException e) {
      sources.giveUp(source.member());
      throw e;
    }
  }

  /** Stores what was read, because the next entries will not continue it. */
  private void leaveLog() throws IOException {
    flush();
    draft = Optional.empty();
    readUntil = Optional.empty();
  }

  private ArchivedLog.Draft start(ArchiveSourceSelector.Source source)
      throws IOException, InterruptedException {
    historyChecked = clock.instant();
    BackupFolder backups = BackupFolder.read(store, folder().orElseThrow());
    histories.ignore(backups);
    Optional<LogMark> end =
        new ArchiveStart(calls, source.member(), store)
            .find(backups.startingPoints(options.owner()));
    if (end.isPresent()) {
      return new ArchivedLog.Draft(backups.history(options.owner()), end.get());
    }
    log.info("taking a backup, because the members cannot continue what the store has");
    Manifest made = options.takeBackup(calls, store, clock, /* startsHistory= */ true);
    if (!made.clusterId().equals(source.clusterId())) {
      throw new IOException("the members now belong to cluster " + made.clusterId());
    }
    return new ArchivedLog.Draft(
        made.history().orElseThrow(),
        made.end().isPresent() ? made.end().get() : made.lastEntry(store));
  }

  private boolean readFrom(ArchiveSourceSelector.Source source, ArchivedLog.Draft into)
      throws IOException, InterruptedException {
    Instant asked = clock.instant();
    Optional<ArchiverProgress> progress =
        storedUntil.map(until ->
            new ArchiverProgress(
                options.archiver(), until, Duration.between(until, asked).abs(), keys.missing()));
    LogAnswer answer = calls.log(source.member(), into.last(), progress);
    if (!(answer instanceof LogPage page)) {
      log.warn(
          answer == LogAnswer.Refusal.COMPACTED
              ? "the archive gets a gap: the entries after {} were compacted"
              : "the archive starts a new history: the cluster no longer has the archived entry {}",
          position());
      leaveLog();
      sources.giveUp(source.member());
      return true;
    }
    if (!page.clusterId().equals(source.clusterId())) {
      throw new IOException(
          "%s now belongs to cluster %s".formatted(source.member(), page.clusterId()));
    }
    if (!page.entries().isEmpty()) {
      if (into.isEmpty()) {
        draftBegun = clock.instant();
      }
      into.add(page.entries(), page.lastCreated());
    }
    if (!page.complete()) {
      return true;
    }
    if (!page.confirmed()) {
      throw notCurrent(source.member());
    }
    sources.succeeded();
    readUntil = Optional.of(asked);
    return false;
  }

  static IOException notCurrent(String member) {
    return new IOException(member + " cannot reach a leader, or lags behind the leader");
  }
}
