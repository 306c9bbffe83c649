package sys.storage.raft.engine.state.read;

/** The result of a read. */
public sealed interface StateReadResult<T> {

  /**
   * A successful read.
   *
   * @param revision the revision that was read: the requested one, or else the newest at that time
   * @param appliedIndex the log index of the last applied entry when the value was read
   */
  record Found<T>(T value, long revision, long appliedIndex) implements StateReadResult<T> {}

  /**
   * The requested revision has been compacted.
   *
   * @param oldestRevision the oldest revision that can be read
   */
  record Compacted<T>(long requestedRevision, long oldestRevision) implements StateReadResult<T> {}

  /**
   * This member has not reached the requested revision yet.
   *
   * @param newestRevision this member's newest revision
   */
  record Future<T>(long requestedRevision, long newestRevision) implements StateReadResult<T> {}
}
