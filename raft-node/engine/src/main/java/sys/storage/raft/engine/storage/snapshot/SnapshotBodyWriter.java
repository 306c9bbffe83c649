package sys.storage.raft.engine.storage.snapshot;

import java.io.DataOutputStream;
import java.io.IOException;

/** Writes the body of a snapshot. */
@FunctionalInterface
public interface SnapshotBodyWriter {

  /** Called once, on the thread that saves the snapshot. */
  void writeTo(DataOutputStream body) throws IOException;
}
