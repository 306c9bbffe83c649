package sys.storage.raft.engine.etcdfile;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Objects;
import sys.storage.raft.disk.LocalDisk;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;
import sys.storage.raft.engine.storage.snapshot.ProgressListener;

/**
 * A new file in etcd's snapshot format, which gets its name only when it is complete and durable.
 * Only its owner can read it, because it holds all values and password hashes.
 */
final class PendingEtcdSnapshot implements Closeable {

  private static final int PART_BYTES = 64 << 10;

  private final Path target;
  private final Path directory;
  private final Path temporary;
  private final FileChannel channel;

  PendingEtcdSnapshot(Path target) throws IOException {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(target + " exists already: name a new file");
    }
    this.target = target;
    directory = Objects.requireNonNull(target.toAbsolutePath().getParent());
    if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
      throw new IOException(
          directory + " is not a writable directory: create it, or name a file elsewhere");
    }
    temporary = Files.createTempFile(directory, "export-", ".part");
    temporary.toFile().deleteOnExit(); // A signal ends the process without a call of close().
    channel = FileChannel.open(temporary, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  Path directory() {
    return directory;
  }

  /** Returns the channel that takes the database. */
  FileChannel channel() {
    return channel;
  }

  /** Appends the checksum of the database, and gives the file its name. */
  void complete(ProgressListener progress) throws IOException {
    MessageDigest hash = EtcdctlSnapshotFormat.newHash();
    ByteBuffer part = ByteBuffer.allocate(PART_BYTES);
    long size = channel.position(0).size();
    while (channel.read(part.clear()) >= 0) {
      hash.update(part.flip());
      progress.at("writing the checksum", channel.position(), size);
    }
    Channels.newOutputStream(channel).write(hash.digest());
    channel.force(true);
    Files.move(temporary, target);
    new LocalDisk().syncDirectory(directory);
  }

  @Override
  public void close() throws IOException {
    try (channel) {
      Files.deleteIfExists(temporary);
    }
  }
}
