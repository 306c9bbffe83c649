package sys.storage.raft.engine.state.command;

/** A precondition that must hold for a transaction to take effect. */
public sealed interface Condition {

  Key key();

  record Exists(Key key) implements Condition {}

  record Absent(Key key) implements Condition {}

  /**
   * The key was last modified at this revision.
   *
   * @param modRevision 0 means that the key is absent
   */
  record ModRevisionIs(Key key, long modRevision) implements Condition {}

  /** The key exists with this value. */
  record ValueIs(Key key, Value value) implements Condition {}
}
