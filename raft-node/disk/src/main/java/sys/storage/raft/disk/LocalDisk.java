package sys.storage.raft.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The local file system, accessed through {@link FileChannel}. Thread-safe. */
public final class LocalDisk implements Disk {

  /** Makes the entries of a directory durable. */
  @FunctionalInterface
  interface DirectorySync {
    void sync(Path directory) throws IOException;
  }

  @FunctionalInterface
  private interface Allocation<T> {
    T run() throws IOException;
  }

  /** Limits the per-thread direct buffer through which the JDK copies heap buffers. */
  private static final int MAX_TRANSFER_BYTES = 256 << 10;

  private static final int PAGE_BYTES = 4 << 10;

  /** Aligned to a page, as direct I/O requires. */
  private static final ByteBuffer ZEROS =
      Arena.global().allocate(MAX_TRANSFER_BYTES, PAGE_BYTES).asByteBuffer().asReadOnlyBuffer();

  private final DirectorySync directorySync;
  private final SpaceReclaimer reclaimer;

  /** The number of open {@link DiskFile}s, by the path under which they were opened. */
  private final Map<Path, Integer> openFiles = new ConcurrentHashMap<>();

  public LocalDisk() {
    this(LocalDisk::force);
  }

  LocalDisk(DirectorySync directorySync) {
    this(directorySync, new SpaceReclaimer());
  }

  LocalDisk(DirectorySync directorySync, SpaceReclaimer reclaimer) {
    this.directorySync = directorySync;
    this.reclaimer = reclaimer;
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
    return new ChannelFile(file, withRoom(() -> PrivateFiles.open(file, CREATE_NEW, READ, WRITE)));
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return new ChannelFile(file, FileChannel.open(file, READ, WRITE));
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
  public void discard(Path file, boolean durably) throws IOException {
    if (!mayShrink(file)) {
      Disk.super.discard(file, durably);
      return;
    }
    FileChannel channel = FileChannel.open(file, WRITE);
    try {
      Disk.super.discard(file, durably);
      if (openFiles.containsKey(file)) {
        channel.close();
      } else {
        reclaimer.add(channel);
      }
    } catch (IOException | RuntimeException failure) {
      channel.close();
      throw failure;
    }
  }

  /** Whether the file is large and has no other name. A hard link may be someone's backup. */
  private static boolean mayShrink(Path file) throws IOException {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
        && Files.isWritable(file)
        && Files.size(file) > SpaceReclaimer.STEP_BYTES
        && file.getFileSystem().supportedFileAttributeViews().contains("unix")
        && Files.getAttribute(file, "unix:nlink").equals(1);
  }

  /** If an operation finds the volume full, frees the discarded files and repeats it once. */
  private <T> T withRoom(Allocation<T> allocation) throws IOException {
    try {
      return allocation.run();
    } catch (IOException failure) {
      if (!DiskTrouble.isNoSpace(failure)) {
        throw failure;
      }
      reclaimer.finish();
      return allocation.run();
    }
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
    long free = bytes > 0 ? bytes : Files.getFileStore(directory).getUsableSpace();
    return free + reclaimer.pendingBytes();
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

  /** Adds the file's path to each error, as the OS reports only {@code Input/output error}. */
  private final class ChannelFile implements DiskFile {
    private final Path path;
    private final FileChannel channel;

    /**
     * Reads the file instead of the channel. An interrupt of a thread that uses a channel closes
     * that channel, so any reader could otherwise make the next write fail.
     */
    private final RandomAccessFile reader;

    private final UncachedWriter uncached;
    private boolean closed;

    ChannelFile(Path path, FileChannel channel) throws IOException {
      this.path = path;
      this.channel = channel;
      this.uncached = new UncachedWriter(path);
      // The count comes first: either discard sees it, or the reader finds no file.
      openFiles.merge(path, 1, Integer::sum);
      try {
        reader = new RandomAccessFile(path.toFile(), "r");
      } catch (IOException e) {
        uncount();
        channel.close();
        throw e;
      }
    }

    private void uncount() {
      openFiles.computeIfPresent(path, (_, count) -> count == 1 ? null : count - 1);
    }

    private IOException failed(String operation, IOException cause) {
      return new IOException("%s %s: %s".formatted(operation, path, cause), cause);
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
    public void zeroFill(long position, int bytes) throws IOException {
      for (int done = 0; done < bytes; done += ZEROS.capacity()) {
        ByteBuffer zeros = ZEROS.slice(0, Math.min(ZEROS.capacity(), bytes - done));
        uncached.tryWrite(zeros, position + done);
        write(zeros, position + done + zeros.position());
      }
    }

    /**
     * Linux reads an uncached page from the disk before it changes only a part of that page.
     * Writing the last page as a whole first avoids that wait.
     */
    @Override
    public void writeOverZeros(ByteBuffer source, long position, long fileBytes)
        throws IOException {
      long lastPage = (position + source.remaining() - 1) / PAGE_BYTES * PAGE_BYTES;
      if (lastPage >= position && lastPage + PAGE_BYTES <= fileBytes) {
        write(ZEROS.slice(0, PAGE_BYTES), lastPage);
      }
      write(source, position);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      int end = source.limit();
      long next = position;
      try {
        while (source.position() < end) {
          source.limit(Math.min(end, source.position() + MAX_TRANSFER_BYTES));
          long at = next;
          next += withRoom(() -> channel.write(source, at));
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
      if (!closed) {
        closed = true;
        uncount();
      }
      try (reader;
          uncached) {
        channel.close();
      }
    }
  }
}
