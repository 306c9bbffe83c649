package sys.storage.raft.backup;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import sys.storage.raft.engine.admin.export.ArchiverProgress;
import sys.storage.raft.engine.admin.export.LogAnswer;
import sys.storage.raft.engine.admin.export.LogMark;
import sys.storage.raft.engine.admin.export.SnapshotOffer;

/**
 * The calls that backups and the log archive make to members. The simulator implements them too.
 */
public interface BackupSource {

  /** What a member says about itself. */
  record Standing(UUID clusterId, boolean leads, long appliedIndex) {}

  /**
   * Asks a member for its status.
   *
   * @param member {@code http://host:port} of the member's admin API
   * @throws IOException when the member does not answer, or is not an active member of a cluster
   */
  Standing standing(String member) throws IOException, InterruptedException;

  /** Whether a majority confirms that the member has every write that was acknowledged so far. */
  boolean isCurrent(String member) throws IOException, InterruptedException;

  /** Reads the committed entries that continue a log. */
  LogAnswer log(String member, LogMark after, Optional<ArchiverProgress> progress)
      throws IOException, InterruptedException;

  /** Has the member save a snapshot, at a rate that {@link TransferThrottle} describes. */
  SnapshotOffer offer(String member, int mebibytesPerSecond)
      throws IOException, InterruptedException;

  /**
   * Keeps an offered snapshot available until the result is closed. A slow destination can cause
   * long pauses between two parts.
   */
  default Closeable hold(String member, SnapshotOffer offer) {
    return () -> {};
  }

  /** Reads the next part of an offered snapshot. */
  byte[] part(String member, SnapshotOffer offer, long offset)
      throws IOException, InterruptedException;
}
