package sys.storage.raft.engine.storage.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.UUID;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.LocalDisk;

/** Snapshots in files of their own, outside of the directory of any member. */
public final class StandaloneSnapshotFiles {

  private static final int PART_BYTES = 1 << 20;

  private StandaloneSnapshotFiles() {}

  /** Reads a part of a file that is kept elsewhere. */
  @FunctionalInterface
  public interface Parts {
    byte[] read(long offset, int length) throws IOException;
  }

  /**
   * Reads the header of a snapshot, without verifying a checksum.
   *
   * @throws IllegalArgumentException when the header is malformed, or belongs to another cluster
   */
  public static SnapshotMetadata metadata(UUID clusterId, Parts file) throws IOException {
    int rest = SnapshotHeader.restBytes(ByteBuffer.wrap(file.read(0, SnapshotHeader.FIXED_BYTES)));
    return SnapshotHeader.decode(
        clusterId, ByteBuffer.wrap(file.read(SnapshotHeader.FIXED_BYTES, rest)), 0);
  }

  /** Truncates a file in {@link EtcdctlSnapshotFormat} to the snapshot, removing the trailer. */
  public static void cut(Path file, long bytes) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(bytes);
    }
  }

  /**
   * Opens a file that contains only a snapshot, without the trailer.
   *
   * @throws IOException when it is damaged
   */
  public static SnapshotInput open(Path file) throws IOException {
    Disk disk = new LocalDisk();
    UUID clusterId = SnapshotFile.clusterId(disk, file);
    return switch (SnapshotFile.check(disk, file, clusterId)) {
      case SnapshotFile.Checked.Whole _ -> SnapshotFile.open(disk, file, clusterId);
      case SnapshotFile.Checked.Damaged(String finding) ->
          throw new IOException("%s is not a valid snapshot: %s".formatted(file, finding));
    };
  }

  /**
   * Writes a new file with a snapshot and the trailer that {@link EtcdctlSnapshotFormat} describes.
   */
  public static void save(
      Path file, UUID clusterId, SnapshotMetadata metadata, SnapshotBodyWriter content)
      throws IOException {
    SnapshotFile.write(new LocalDisk(), file, clusterId, metadata, content);
    Files.write(
        file,
        EtcdctlSnapshotFormat.filling(Files.size(file), /* confirmed= */ true),
        StandardOpenOption.APPEND);
    MessageDigest hash = EtcdctlSnapshotFormat.newHash();
    try (InputStream in = Files.newInputStream(file)) {
      byte[] part = in.readNBytes(PART_BYTES);
      while (part.length > 0) {
        hash.update(part);
        part = in.readNBytes(PART_BYTES);
      }
    }
    Files.write(file, hash.digest(), StandardOpenOption.APPEND);
  }
}
