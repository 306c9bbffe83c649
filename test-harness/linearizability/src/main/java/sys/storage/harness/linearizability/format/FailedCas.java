package sys.storage.harness.linearizability.format;

/** The meaning of {@code :fail} for a compare-and-set in a Jepsen history. */
public enum FailedCas {
  /** The values differed. The checker verifies this result against the other operations. */
  UNEQUAL,
  /** The operation had no effect, for any reason. This is Jepsen's own meaning. */
  NO_EFFECT
}
