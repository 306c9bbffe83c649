package sys.storage.raft.engine.state.keyspace;

/** Whether a reader looks at the values of keys. To copy them costs most of a scan. */
public enum Values {
  NEEDED,
  /** The reader may get empty values in place of the real ones. */
  UNNEEDED;

  public static Values neededIf(boolean needed) {
    return needed ? NEEDED : UNNEEDED;
  }
}
