package sys.storage.raft.tools.past;

import java.util.Optional;
import sys.storage.raft.etcd.api.KeyValue;

/** What a rewind does about a key that is not as it was. */
public enum Difference {
  /** The key has been deleted, and comes back. */
  RESTORE,
  /** The key gets its former value. */
  REVERT,
  /** The key did not exist yet. */
  DELETE,
  /** The key was written later, and the user has not asked to undo that. */
  KEEP,
  /** The key had a lease or has one. A dead lock must not return, and a live one must stay. */
  LEASED,
  /** A client changed the key while the rewind ran. */
  CONFLICT;

  static Optional<Difference> between(
      Optional<KeyValue> past, Optional<KeyValue> present, boolean overwrite) {
    long pastLease = past.map(KeyValue::getLease).orElse(0L);
    long presentLease = present.map(KeyValue::getLease).orElse(0L);
    if (past.map(KeyValue::getValue).equals(present.map(KeyValue::getValue))
        && pastLease == presentLease) {
      return Optional.empty();
    }
    if (pastLease != 0 || presentLease != 0) {
      return Optional.of(LEASED);
    }
    if (present.isEmpty()) {
      return Optional.of(RESTORE);
    }
    if (!overwrite) {
      return Optional.of(KEEP);
    }
    return Optional.of(past.isEmpty() ? DELETE : REVERT);
  }

  public boolean writes() {
    return this == RESTORE || this == REVERT || this == DELETE;
  }
}
