package sys.storage.raft.engine.storage.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.ReadableFile;

/**
 * An open snapshot file, which stays readable even after newer snapshots replace it. Thread-safe.
 *
 * @param bodyAt the offset of the body
 */
public record OpenSnapshotFile(SnapshotMetadata metadata, ReadableFile file, long bodyAt)
    implements Closeable {

  /** Reads bytes of the file; fewer than asked for at its end. */
  public byte[] read(long offset, int length) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(length);
    int read = file.read(buffer, offset);
    return read == length ? buffer.array() : Arrays.copyOf(buffer.array(), read);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
