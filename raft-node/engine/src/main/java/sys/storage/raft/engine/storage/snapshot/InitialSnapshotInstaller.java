package sys.storage.raft.engine.storage.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import sys.storage.raft.core.log.SnapshotMetadata;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;

/**
 * Puts a snapshot into the directory of a member that belongs to no cluster yet. Existing files in
 * the directory are left over from an interrupted attempt, and are deleted.
 */
public final class InitialSnapshotInstaller {

  private static final int COPY_BYTES = 64 << 10;

  private final Disk disk;
  private final Path directory;

  public InitialSnapshotInstaller(Disk disk, Path directory) {
    this.disk = disk;
    this.directory = directory;
  }

  /**
   * @param clusterId the cluster that the snapshot belongs to
   */
  public record Adopted(UUID clusterId, SnapshotMetadata metadata) {}

  /**
   * Durably copies a snapshot from an external file.
   *
   * @param bytes the length of the snapshot, which is at the start of the file
   * @throws IOException when the snapshot is damaged, or cannot be written
   */
  public Adopted adopt(Path file, long bytes, ProgressListener progress) throws IOException {
    Path temporary = cleared();
    try (InputStream in = Files.newInputStream(file);
        DiskFile copy = disk.create(temporary)) {
      for (long at = 0; at < bytes; ) {
        byte[] part = in.readNBytes((int) Math.min(COPY_BYTES, bytes - at));
        if (part.length == 0) {
          throw new IOException(file + " was truncated while it was being read");
        }
        copy.write(ByteBuffer.wrap(part), at);
        at += part.length;
        progress.at("copying the snapshot", at, bytes);
      }
      copy.sync();
    }
    return checkAndPublish(temporary, file);
  }

  /**
   * Durably moves a snapshot into place from a file on the same volume, which saves a copy.
   *
   * @param bytes the length of the snapshot, which is at the start of the file
   * @param origin names the file in messages
   */
  public Adopted consume(Path file, long bytes, Path origin) throws IOException {
    Path temporary = cleared();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(Math.max(0, bytes)).force(true);
    }
    disk.rename(file, temporary);
    return checkAndPublish(temporary, origin);
  }

  private Adopted checkAndPublish(Path temporary, Path origin) throws IOException {
    UUID clusterId = SnapshotFile.clusterId(disk, temporary);
    return switch (SnapshotFile.check(disk, temporary, clusterId)) {
      case SnapshotFile.Checked.Whole(SnapshotMetadata metadata) -> {
        publish(temporary, metadata);
        yield new Adopted(clusterId, metadata);
      }
      case SnapshotFile.Checked.Damaged(String finding) ->
          throw new IOException("%s is not a valid snapshot: %s".formatted(origin, finding));
    };
  }

  /** Writes a snapshot, durably. */
  public void write(UUID clusterId, SnapshotMetadata metadata, SnapshotBodyWriter content)
      throws IOException {
    Path temporary = cleared();
    SnapshotFile.write(disk, temporary, clusterId, metadata, content);
    publish(temporary, metadata);
  }

  private Path cleared() throws IOException {
    disk.createDirectories(directory);
    for (String name : disk.list(directory)) {
      disk.delete(directory.resolve(name));
    }
    return directory.resolve(SnapshotStore.SAVING);
  }

  private void publish(Path temporary, SnapshotMetadata metadata) throws IOException {
    disk.rename(temporary, directory.resolve(SnapshotStore.name(metadata.index())));
    disk.syncDirectory(directory);
  }
}
