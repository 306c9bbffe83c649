package sys.storage.raft.core;

import java.util.Optional;
import sys.storage.raft.core.configuration.StaticPeers;
import sys.storage.raft.core.log.HardState;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * The state that a node found on its disk.
 *
 * <p>The log is consistent with the snapshot. A crash during a snapshot installation can leave a
 * log that ends before the snapshot, or that has another term at the snapshot's index. The server
 * resets such a log to the snapshot before it starts the core.
 *
 * @param snapshot the newest durable snapshot, or {@link SnapshotMetadata#NONE}
 * @param firstIndex index of the first entry of the log; at most {@code snapshot.index + 1}
 * @param lastIndex index of the last entry, at least {@code snapshot.index}; {@code firstIndex - 1}
 *     when the log is empty
 * @param removed whether this node has recorded its removal
 * @param executedIndex the state machine's applied index at startup: {@code snapshot.index}, except
 *     in an unsafe mode, where it may have executed entries that the log no longer holds
 * @param staticPeers the voters that were imposed on this node, overriding its log
 * @param promisedNanos the longest election timeout that a leader may still rely on, as recorded on
 *     disk; 0 if none is recorded. If the current timeout is longer, the server records it before
 *     it starts the core
 */
public record Restored(
    HardState hardState,
    SnapshotMetadata snapshot,
    long firstIndex,
    long lastIndex,
    boolean removed,
    long executedIndex,
    Optional<StaticPeers> staticPeers,
    long promisedNanos) {

  /** A node that was formatted just now. */
  public static final Restored NOTHING =
      new Restored(HardState.INITIAL, SnapshotMetadata.NONE, 1, 0, false, 0, Optional.empty(), 0);
}
