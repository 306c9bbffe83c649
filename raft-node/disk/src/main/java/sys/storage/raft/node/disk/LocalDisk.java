package sys.storage.raft.node.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** The local file system, accessed through {@link FileChannel}. Thread-safe. */
public final class LocalDisk implements Disk {

  /** Makes the entries of a directory durable. */
  @FunctionalInterface
  interface DirectorySync {
    void sync(Path directory) throws IOException;
  }

  /** Limits the per-thread direct buffer through which the JDK copies heap buffers. */
  private static final int MAX_TRANSFER_BYTES = 256 << 10;

  private final DirectorySync directorySync;

  public LocalDisk() {
    this(LocalDisk::force);
  }

  LocalDisk(DirectorySync directorySync) {
    this.directorySync = directorySync;
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath();
    Path parent = absolute.getParent();
    if (parent == null) {
      return;
    }
    if (!Files.isDirectory(absolute)) {
      createDirectories(parent);
      PrivateFiles.createDirectories(absolute);
      syncDirectory(parent);
    } else if (Files.isReadable(parent)) {
      // The process that created the directory may have been killed before it synced the parent. If
      // the parent is unreadable, some other program created the directory.
      syncDirectory(parent);
    }
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Override
  public boolean exists(Path file) {
    return Files.exists(file);
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    return ChannelFile.of(file, PrivateFiles.open(file, CREATE_NEW, READ, WRITE));
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return ChannelFile.of(file, FileChannel.open(file, READ, WRITE));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    directorySync.sync(directory);
  }

  private static void force(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, READ)) {
      channel.force(true);
    }
  }

  @Override
  public long usableBytes(Path directory) throws IOException {
    // Looking up a FileStore reads the whole mount table. Do so only for a result of 0, because
    // only a FileStore distinguishes an error from a full disk.
    long bytes = directory.toFile().getUsableSpace();
    return bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
  }

  @Override
  @SuppressWarnings("try") // The returned channel holds the lock until it is closed.
  public Closeable lock(Path file) throws IOException {
    FileChannel channel = PrivateFiles.open(file, CREATE, WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException heldByThisProcess) {
      channel.close();
      throw new IOException(file + " is already locked by this process", heldByThisProcess);
    } catch (IOException | RuntimeException failure) {
      channel.close();
      throw failure;
    }
    channel.close();
    throw new IOException(file + " is locked by another process: stop that member first");
  }

  /**
   * Adds the file's path to each error, as the OS reports only {@code Input/output error}.
   *
   * @param reader reads the file instead of the channel. An interrupt of a thread that uses a
   *     channel closes that channel, so any reader could otherwise make the next write fail
   */
  private record ChannelFile(Path path, FileChannel channel, RandomAccessFile reader)
      implements DiskFile {

    private static ChannelFile of(Path path, FileChannel channel) throws IOException {
      try {
        return new ChannelFile(path, channel, new RandomAccessFile(path.toFile(), "r"));
      } catch (IOException e) {
        channel.close();
        throw e;
      }
    }

    private IOException failed(String deed, IOException cause) {
      return new IOException("%s %s: %s".formatted(deed, path, cause), cause);
    }

    @Override
    public long size() throws IOException {
      try {
        return reader.length();
      } catch (IOException e) {
        throw failed("cannot read the size of", e);
      }
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      return fill(target, position, this::readSome);
    }

    @Override
    public int readDirect(ByteBuffer target, long position) throws IOException {
      return fill(target, position, reader.getChannel()::read);
    }

    private interface PartialRead {
      int read(ByteBuffer target, long position) throws IOException;
    }

    private int fill(ByteBuffer target, long position, PartialRead source) throws IOException {
      int start = target.position();
      int read = 0;
      try {
        while (target.hasRemaining() && read >= 0) {
          read = source.read(target, position + target.position() - start);
        }
      } catch (IOException e) {
        throw failed("cannot read", e);
      }
      return target.position() - start;
    }

    private synchronized int readSome(ByteBuffer target, long position) throws IOException {
      int length = Math.min(target.remaining(), MAX_TRANSFER_BYTES);
      reader.seek(position);
      if (target.hasArray()) {
        int read = reader.read(target.array(), target.arrayOffset() + target.position(), length);
        target.position(target.position() + Math.max(0, read));
        return read;
      }
      var bytes = new byte[length];
      int read = reader.read(bytes);
      target.put(bytes, 0, Math.max(0, read));
      return read;
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      int end = source.limit();
      long next = position;
      try {
        while (source.position() < end) {
          source.limit(Math.min(end, source.position() + MAX_TRANSFER_BYTES));
          next += channel.write(source, next);
          source.limit(end);
        }
      } catch (IOException e) {
        throw failed("cannot write", e);
      }
    }

    @Override
    public void sync() throws IOException {
      try {
        channel.force(false);
      } catch (IOException e) {
        throw failed("cannot sync", e);
      }
    }

    @Override
    public synchronized void close() throws IOException {
      try (reader) {
        channel.close();
      }
    }
  }
}
