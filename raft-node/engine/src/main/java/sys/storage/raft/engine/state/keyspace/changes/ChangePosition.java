package sys.storage.raft.engine.state.keyspace.changes;

/**
 * A place in the history of changes.
 *
 * @param offset the size of the revision's changes before this place, in bytes
 */
public record ChangePosition(long revision, long offset) {

  public static ChangePosition startOf(long revision) {
    return new ChangePosition(revision, 0);
  }

  /** Whether some changes of the revision lie before this place. */
  public boolean isWithinRevision() {
    return offset > 0;
  }
}
