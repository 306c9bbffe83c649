package sys.storage.raft.engine.storage;

import java.util.List;

/**
 * The result of a write. Everything except the refused snapshots is durable.
 *
 * @param refused the received snapshots that failed validation; the rest of their batches was
 *     written
 */
public record WriteResult(List<RefusedSnapshot> refused) {

  /** Everything was written. */
  public static final WriteResult ALL_WRITTEN = new WriteResult(List.of());

  public WriteResult {
    refused = List.copyOf(refused);
  }

  /**
   * A received snapshot that failed validation.
   *
   * @param snapshotIndex the index of the snapshot's last entry
   * @param reason what is wrong with the snapshot
   */
  public record RefusedSnapshot(long snapshotIndex, String reason) {}
}
