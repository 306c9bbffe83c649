package sys.storage.raft.client.kv;

/** A condition on a key that must hold for a write to take effect. */
public sealed interface Condition {

  /** The write is unconditional. */
  record Always() implements Condition {}

  /** The key does not exist. */
  record Absent() implements Condition {}

  /**
   * The key was last modified at this revision.
   *
   * @param revision 1 or greater
   */
  record Revision(long revision) implements Condition {}
}
