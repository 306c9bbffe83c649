package sys.storage.raft.engine.storage.snapshot;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import java.util.zip.CRC32C;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;

/** A snapshot that is being received into a temporary file. */
final class IncomingSnapshot implements Closeable {

  /** Bytes written between fsyncs. One fsync of gigabytes would stall all users of the disk. */
  private static final long SYNC_BYTES = 2 << 20;

  private final SnapshotMetadata metadata;
  private final DiskFile file;
  private final CRC32C crc = new CRC32C();
  private long nextOffset;
  private long synced;

  private IncomingSnapshot(SnapshotMetadata metadata, DiskFile file) {
    this.metadata = metadata;
    this.file = file;
  }

  static IncomingSnapshot begin(Disk disk, Path path, SnapshotMetadata metadata)
      throws IOException {
    disk.delete(path);
    return new IncomingSnapshot(metadata, disk.create(path));
  }

  /** Whether a chunk is part of this snapshot and starts where the previous chunk ended. */
  boolean expects(SnapshotMetadata snapshot, long offset) {
    return metadata.equals(snapshot) && nextOffset == offset;
  }

  void append(byte[] data) throws IOException {
    file.write(ByteBuffer.wrap(data), nextOffset);
    long uncovered = metadata.sizeBytes() - SnapshotFile.CRC_BYTES - nextOffset;
    crc.update(data, 0, Math.clamp(uncovered, 0, data.length));
    nextOffset += data.length;
    if (nextOffset - synced >= SYNC_BYTES) {
      sync();
    }
  }

  /**
   * Checks the received bytes. Reading gigabytes again would hold up the writer of the log, and the
   * member would report a stalled disk.
   */
  SnapshotFile.Checked check(UUID clusterId) throws IOException {
    return SnapshotFile.check(file, crc, clusterId);
  }

  void sync() throws IOException {
    file.sync();
    synced = nextOffset;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
