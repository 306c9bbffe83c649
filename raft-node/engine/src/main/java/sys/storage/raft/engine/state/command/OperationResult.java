package sys.storage.raft.engine.state.command;

import java.util.Optional;

/** What one executed operation did. */
public sealed interface OperationResult {

  /**
   * The result of a put.
   *
   * @param created whether the key did not exist before
   */
  record PutDone(boolean created) implements OperationResult {}

  /**
   * The result of a deletion.
   *
   * @param existed whether there was anything to delete
   */
  record DeleteDone(boolean existed) implements OperationResult {}

  record GetDone(Optional<KeyValue> found) implements OperationResult {}

  /**
   * The result of a compaction.
   *
   * @param oldestRevision the oldest revision that can still be read
   */
  record CompactDone(long oldestRevision) implements OperationResult {}
}
