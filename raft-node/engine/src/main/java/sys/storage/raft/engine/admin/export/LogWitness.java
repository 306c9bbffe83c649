package sys.storage.raft.engine.admin.export;

import java.util.Optional;

/** Tells whether an archived entry belongs to the history of the running cluster. */
@FunctionalInterface
public interface LogWitness {

  /**
   * Returns empty if the member cannot tell.
   *
   * @param confirmed whether the member has just confirmed that it lacks no committed entry
   */
  Optional<Boolean> has(LogMark entry, boolean confirmed);
}
