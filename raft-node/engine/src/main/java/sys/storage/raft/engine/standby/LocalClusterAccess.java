package sys.storage.raft.engine.standby;

import java.io.IOException;
import java.util.UUID;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.standby.lineage.StandbyCommand;

/** What a {@link StandbyReplicator} needs from the member on which it runs. */
public interface LocalClusterAccess {

  UUID id();

  ReadableState state();

  /**
   * Proposes a command, and waits until this member has executed it.
   *
   * @throws IOException when the command was refused, or its outcome is unknown
   */
  void execute(StandbyCommand command) throws IOException, InterruptedException;

  /** Whether every member of the cluster supports a feature level. */
  boolean supports(int featureLevel) throws InterruptedException;

  /** How much memory a member may use for the data. */
  long memoryLimitBytes();

  /** The monotonic clock. */
  long nanos();

  /** The time since 1970. */
  long wallNanos();

  /** A random UUID. */
  UUID newId();

  /** Whether the members refuse clients that use plain text. */
  default boolean requiresTls() {
    return false;
  }
}
