package sys.storage.raft.engine.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import sys.storage.raft.core.PersistBatch;
import sys.storage.raft.core.Restored;
import sys.storage.raft.core.log.Entry;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.LogReader;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.core.log.SnapshotReader;
import sys.storage.raft.disk.CorruptionException;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.engine.storage.WriteResult.RefusedSnapshot;
import sys.storage.raft.engine.storage.directory.DataDirectory;
import sys.storage.raft.engine.storage.log.DurableLog;
import sys.storage.raft.engine.storage.log.LogChange;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;
import sys.storage.raft.engine.storage.snapshot.SnapshotBodyWriter;
import sys.storage.raft.engine.storage.snapshot.SnapshotInput;
import sys.storage.raft.engine.storage.snapshot.SnapshotStore;

/**
 * All durable state of a member. One thread calls {@link #write}. One other thread may call {@link
 * #save} at the same time. Any thread may read.
 *
 * <p>A received snapshot and the log that it replaces are separate files, so a crash can interrupt
 * the installation. The snapshot gets its final name first. Then a single frame resets the log.
 * Then the old segments are deleted. After a crash before the reset, the log still ends before the
 * snapshot, or has another term at the snapshot's index, and {@link #open} resets it. A log that
 * contains the snapshot's last entry is kept, because it matches the snapshot up to that entry (log
 * matching, section 5.3 of the Raft paper).
 */
public final class NodeStorage implements Closeable {

  private final DataDirectory directory;
  private final DurableLog log;
  private final SnapshotStore snapshots;
  private final Restored restored;
  private boolean failed;
  private volatile long logKeptAfter = Long.MAX_VALUE;

  private NodeStorage(
      DataDirectory directory, DurableLog log, SnapshotStore snapshots, Restored restored) {
    this.directory = directory;
    this.log = log;
    this.snapshots = snapshots;
    this.restored = restored;
  }

  /**
   * Makes a blank directory part of a cluster. Creates the log with its initial contents, and then
   * records the cluster id. The call can be repeated after a crash at any point.
   *
   * @param entries the first entries of the log, from index 1; empty for a member that joins
   * @param background prepares log segments in advance
   * @throws IllegalStateException when the directory is already formatted
   */
  public static NodeStorage format(
      DataDirectory directory,
      UUID clusterId,
      List<Entry> entries,
      HardState hardState,
      StorageOptions options,
      Executor background)
      throws IOException {
    directory
        .clusterId()
        .ifPresent(present -> {
          throw new IllegalStateException(
              "%s already belongs to cluster %s".formatted(directory.root(), present));
        });
    DurableLog.create(
            directory.disk(),
            directory.logDirectory(),
            directory.member().incarnation(),
            segmentBytes(directory, options),
            Runnable::run,
            LogChange.appending(entries).with(hardState))
        .close();
    directory.format(clusterId);
    return open(directory, options, background);
  }

  /**
   * Recovers the log and the snapshots of a formatted directory.
   *
   * @param background prepares log segments in advance
   * @throws CorruptionException when the files are damaged
   * @throws IllegalStateException when the directory is blank
   */
  public static NodeStorage open(
      DataDirectory directory, StorageOptions options, Executor background) throws IOException {
    UUID clusterId =
        directory
            .clusterId()
            .orElseThrow(() -> new IllegalStateException(directory.root() + " is blank"));
    Disk disk = directory.disk();
    long snapshotBytes = DataDirectory.bytesOf(disk, directory.snapshotDirectory());
    int segmentBytes = segmentBytes(directory, options);
    StartupRead<SnapshotStore> checking =
        StartupRead.start(
            "snapshot-check",
            snapshotBytes,
            () -> SnapshotStore.open(disk, directory.snapshotDirectory(), clusterId));
    DurableLog log =
        DurableLog.open(
            disk,
            directory.logDirectory(),
            directory.member().incarnation(),
            segmentBytes,
            background);
    try {
      SnapshotStore snapshots = checking.await();
      Restored restored =
          options.logOutweighsSnapshot() && log.firstIndex() == 1
              ? kept(log, snapshots.newest(), directory)
              : joined(log, snapshots.newest(), directory);
      return new NodeStorage(directory, log, snapshots, restored);
    } catch (UncheckedIOException failure) {
      log.close();
      throw failure.getCause();
    } catch (IOException | RuntimeException failure) {
      log.close();
      throw failure;
    }
  }

  /**
   * Chooses a segment size for the volume. The member's existing log and snapshots count as
   * available space, because they are replaced continually.
   */
  private static int segmentBytes(DataDirectory directory, StorageOptions options)
      throws IOException {
    long room =
        directory.usableBytes() + DataDirectory.usedBytes(directory.disk(), directory.root());
    return VolumeUse.segmentBytes(room, options.segmentBytes());
  }

  /**
   * Recovers the state and keeps the log even if it disagrees with the snapshot, which only
   * supplies the executed index. See {@link StorageOptions#logOutweighsSnapshot}. If the log
   * contains the snapshot's last entry, that entry also counts as committed.
   */
  private static Restored kept(DurableLog log, SnapshotMetadata newest, DataDirectory directory)
      throws IOException {
    Restored found = restored(log, SnapshotMetadata.NONE, newest.index(), directory);
    boolean agree = newest.index() <= log.lastIndex() && !isOtherTerm(log, newest);
    HardState state = found.hardState();
    long commit = agree ? Math.max(state.commit(), newest.index()) : state.commit();
    return new Restored(
        new HardState(state.term(), state.vote(), commit),
        found.snapshot(),
        found.firstIndex(),
        found.lastIndex(),
        found.removed(),
        found.executedIndex(),
        found.staticPeers(),
        found.promisedNanos());
  }

  private static Restored joined(DurableLog log, SnapshotMetadata newest, DataDirectory directory)
      throws IOException {
    finishInstallation(log, newest, directory);
    return restored(log, newest, newest.index(), directory);
  }

  private static void finishInstallation(
      DurableLog log, SnapshotMetadata snapshot, DataDirectory directory) throws IOException {
    if (log.lastIndex() < snapshot.index() || isOtherTerm(log, snapshot)) {
      log.write(List.of(reset(log.hardState(), snapshot)));
      log.compactTo(snapshot.index());
    }
    if (log.firstIndex() > snapshot.index() + 1) {
      throw new CorruptionException(
          directory.logDirectory(),
          0,
          "the log begins with entry %d, but the newest snapshot ends with entry %d"
              .formatted(log.firstIndex(), snapshot.index()));
    }
  }

  private static boolean isOtherTerm(DurableLog log, SnapshotMetadata snapshot) {
    return snapshot.index() >= log.firstIndex()
        && log.read(snapshot.index(), snapshot.index(), 0).getFirst().term() != snapshot.term();
  }

  /**
   * Returns a change that resets the log to the snapshot. The current term is raised to the
   * snapshot's term if necessary, because the crash that lost the original reset may also have lost
   * the hard state with the leader's term.
   */
  private static LogChange reset(HardState hardState, SnapshotMetadata snapshot) {
    LogChange reset = LogChange.reset(snapshot.index());
    return snapshot.term() > hardState.term()
        ? reset.with(new HardState(snapshot.term(), Optional.empty(), snapshot.index()))
        : reset;
  }

  private static Restored restored(
      DurableLog log, SnapshotMetadata base, long executedIndex, DataDirectory directory)
      throws IOException {
    return new Restored(
        log.hardState(),
        base,
        log.firstIndex(),
        log.lastIndex(),
        log.removed().isPresent(),
        executedIndex,
        directory.staticPeers(),
        directory.promisedNanos());
  }

  /** Returns the state that was recovered when this storage was opened. */
  public Restored restored() {
    return restored;
  }

  /**
   * Durably records the election timeout if it is longer than the recorded one. Call this before
   * the member starts, so that the timeout is durable before any peer learns of it.
   */
  public void promise(long electionTimeoutNanos) throws IOException {
    if (electionTimeoutNanos > restored.promisedNanos()) {
      directory.promise(electionTimeoutNanos);
    }
  }

  /**
   * Writes the batches in order. They are durable when this method returns. Consecutive batches
   * share one frame and one fsync where their order allows it.
   *
   * <p>Entries that follow a received snapshot must not be written until the batch with the
   * snapshot's last chunk is confirmed, because the snapshot may be refused.
   *
   * @throws IOException when a write or an fsync fails. All later writes then fail too, and the
   *     member must stop
   */
  public WriteResult write(List<PersistBatch> batches) throws IOException {
    if (failed || snapshots.failed()) {
      throw new IOException(
          "an earlier write to %s failed, so no further writes are accepted"
              .formatted(directory.root()));
    }
    failed = true; // Cleared only if the whole write succeeds.
    WriteResult result = writeInOrder(batches);
    failed = false;
    return result;
  }

  /** Whether {@link #deleteSomeObsoleteLog} has work. Any thread may call this. */
  public boolean hasObsoleteLog() {
    return log.hasObsolete();
  }

  /** Continues a compaction. The writing thread must call this between its writes. */
  public void deleteSomeObsoleteLog() throws IOException {
    log.deleteSomeObsolete();
  }

  private WriteResult writeInOrder(List<PersistBatch> batches) throws IOException {
    var refused = new ArrayList<RefusedSnapshot>();
    var changes = new ArrayList<LogChange>();
    long compactTo = 0;
    for (PersistBatch batch : batches) {
      if (batch.snapshotChunk().isPresent()) {
        var chunk = batch.snapshotChunk().get();
        log.write(changes);
        changes.clear();
        Optional<String> refusal = snapshots.receive(chunk);
        if (refusal.isPresent()) {
          refused.add(new RefusedSnapshot(chunk.snapshot().index(), refusal.get()));
        } else if (chunk.last() && chunk.resetLog()) {
          changes.add(LogChange.reset(chunk.snapshot().index()));
          compactTo = Math.max(compactTo, chunk.snapshot().index());
        }
      }
      if (batch.staticPeers().isPresent()) {
        directory.write(batch.staticPeers().get());
      }
      if (batch.promisedNanos().isPresent()) {
        directory.promise(batch.promisedNanos().getAsLong());
      }
      changes.add(LogChange.of(batch));
      compactTo = Math.max(compactTo, Math.min(batch.compactTo().orElse(0), logKeptAfter));
    }
    log.write(changes);
    if (compactTo > 0) {
      log.compactTo(Math.min(compactTo, snapshots.newest().index()));
    }
    return refused.isEmpty() ? WriteResult.ALL_WRITTEN : new WriteResult(refused);
  }

  /** Returns a reader of the durable entries, which any thread may use. */
  public LogReader log() {
    return log;
  }

  /** See {@link SnapshotStore#holdNewest}. */
  public OpenSnapshotFile holdNewestSnapshot() throws IOException {
    return snapshots.holdNewest();
  }

  /** See {@link SnapshotStore#verifyNewest}. */
  public void verifyNewestSnapshot() throws IOException {
    snapshots.verifyNewest();
  }

  /** See {@link SnapshotStore#damage}. */
  public Optional<String> snapshotDamage() {
    return snapshots.damage();
  }

  /** Returns a reader of snapshot chunks, which any thread may use. */
  public SnapshotReader snapshots() {
    return snapshots;
  }

  /**
   * Durably writes a snapshot of the state machine, and blocks until that is done. Deletes all
   * snapshots but the newest two and those kept for transfers. A failure normally has no effect,
   * and leaves the older snapshots in place. If the fsync of the directory fails, however, every
   * later {@link #write} fails, and the member must stop.
   *
   * @return the metadata with the snapshot's size, or the metadata of a newer snapshot that was
   *     received meanwhile
   */
  public SnapshotMetadata save(SnapshotMetadata metadata, SnapshotBodyWriter content)
      throws IOException {
    return snapshots.save(metadata, content);
  }

  /** Returns the newest durable snapshot, or {@link SnapshotMetadata#NONE}. */
  public SnapshotMetadata newestSnapshot() {
    return snapshots.newest();
  }

  /**
   * Opens the newest snapshot to restore the state machine from it.
   *
   * @throws IllegalStateException when there is none
   */
  public SnapshotInput openNewestSnapshot() throws IOException {
    return snapshots.openNewest();
  }

  public Disk disk() {
    return directory.disk();
  }

  /** Measures how full the volume is. Any thread may call this. */
  public VolumeUse volumeUse() throws IOException {
    SnapshotMetadata newest = snapshots.newest();
    return new VolumeUse(
        log.obsoleteBytes() + directory.usableBytes(),
        log.bytes(),
        log.bytesAfter(newest.index()),
        snapshots.bytes(),
        newest.sizeBytes());
  }

  /**
   * Finds the entries to drop so that the log fits into {@code bytes}. Only entries that the newest
   * snapshot covers are considered. Any thread may call this.
   *
   * @return the index of the last entry to drop; 0 if there is none
   */
  public long logSurplus(long bytes) {
    return log.surplus(bytes, snapshots.newest().index());
  }

  /**
   * Keeps the snapshots with these indexes, and the entries after an index even if the core drops
   * them. Each call replaces the previous one. Any thread may call this.
   */
  public void keepForTransfers(Set<Long> snapshotIndexes, long logAfter) throws IOException {
    logKeptAfter = logAfter;
    snapshots.keepForTransfers(snapshotIndexes);
  }

  /** See {@link SnapshotStore#keepNewest}. */
  public void keepNewestSnapshot() throws IOException {
    snapshots.keepNewest();
  }

  /** Returns the size of the log's live segments on disk. */
  public long logBytes() {
    return log.bytes();
  }

  /** See {@link DurableLog#bytesAfter}. */
  public long logBytesAfter(long index) {
    return log.bytesAfter(index);
  }

  /**
   * Closes the log and the snapshots, but not the data directory. All writes, saves and reads must
   * have finished.
   */
  @Override
  public void close() throws IOException {
    log.close();
    snapshots.close();
  }
}
