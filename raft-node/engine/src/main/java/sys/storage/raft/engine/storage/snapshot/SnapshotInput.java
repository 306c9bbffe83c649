package sys.storage.raft.engine.storage.snapshot;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import sys.storage.raft.core.log.SnapshotMetadata;

/**
 * A checked snapshot, opened to be read once.
 *
 * @param body exactly the bytes that the {@link SnapshotBodyWriter} wrote
 */
public record SnapshotInput(SnapshotMetadata metadata, DataInputStream body) implements Closeable {

  @Override
  public void close() throws IOException {
    body.close();
  }
}
