package sys.storage.raft.engine.member;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.core.log.LogReader;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.engine.storage.snapshot.OpenSnapshotFile;

/** The operations that a member never forwards. A follower refuses those that need the leader. */
public interface LocalOperations {

  /** Replicates and executes a command of a client. */
  CompletableFuture<CommandResult> execute(byte[] command);

  /** Waits until a linearizable read of a client may be answered from the state. */
  CompletableFuture<ReadResult> readable(boolean lease, Executor starter);

  /** Hands leadership to a voter, and completes with whether that has succeeded. */
  CompletableFuture<Boolean> transferLeadership(MemberId target);

  /** Saves a snapshot now: see {@link SnapshotScheduler#order}. */
  CompletableFuture<SnapshotMetadata> takeSnapshot(int mebibytesPerSecond);

  /** Opens the file of the newest snapshot. */
  OpenSnapshotFile holdSnapshot() throws IOException;

  /**
   * Reports that a standby or an archiver is sent the entries after an index. The member keeps the
   * log after a {@linkplain #holdSnapshot held snapshot} until its reader has reached the end.
   */
  void logExported(long after, int entries, boolean reachesEnd);

  /**
   * Reads the whole newest snapshot on the calling thread, and requests a new one if it is damaged.
   *
   * @return completes when the newest snapshot is intact
   */
  CompletableFuture<SnapshotMetadata> repairSnapshot() throws IOException;

  /** Opens a snapshot of the current state that needs no disk: see {@link MemorySnapshots}. */
  OpenSnapshotFile holdSnapshotInMemory() throws IOException;

  /** The log, for reading only. */
  LogReader log();
}
