package sys.storage.raft.engine.storage.snapshot;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * A position in a snapshot that is being encoded. Writing from one cursor always gives the same
 * bytes, but may divide them into different slices.
 */
@FunctionalInterface
public interface SnapshotCursor {

  /** Writes the next slice. Returns the position after that slice, or empty at the end. */
  Optional<SnapshotCursor> writeSlice(DataOutputStream out) throws IOException;
}
