package sys.storage.raft.engine.store.scratch;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;

/** Small files on the heap. They need no room on a volume, and a crash leaves nothing behind. */
final class ScratchDisk implements Disk {

  /** Far from the level at which a member refuses writes. */
  private static final long USABLE_BYTES = 1L << 40;

  private final Set<Path> directories = ConcurrentHashMap.newKeySet();
  private final Map<Path, Contents> files = new ConcurrentHashMap<>();

  @Override
  public void createDirectories(Path directory) {
    directories.add(directory);
  }

  @Override
  public List<String> list(Path directory) {
    return files.keySet().stream()
        .filter(file -> directory.equals(file.getParent()))
        .map(file -> String.valueOf(file.getFileName()))
        .sorted()
        .toList();
  }

  @Override
  public boolean exists(Path file) {
    return files.containsKey(file) || directories.contains(file);
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    if (files.putIfAbsent(file, new Contents()) != null) {
      throw new FileAlreadyExistsException(file.toString());
    }
    return open(file);
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return contentsOf(file);
  }

  private Contents contentsOf(Path file) throws IOException {
    Contents contents = files.get(file);
    if (contents == null) {
      throw new NoSuchFileException(file.toString());
    }
    return contents;
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    files.put(to, contentsOf(from));
    files.remove(from);
  }

  @Override
  public void delete(Path file) {
    files.remove(file);
  }

  @Override
  public void syncDirectory(Path directory) {}

  @Override
  public long usableBytes(Path directory) {
    return USABLE_BYTES;
  }

  @Override
  public Closeable lock(Path file) {
    return () -> {};
  }

  private static final class Contents implements DiskFile {
    private byte[] bytes = {};

    @Override
    public synchronized long size() {
      return bytes.length;
    }

    @Override
    public synchronized void write(ByteBuffer source, long position) {
      int end = Math.toIntExact(position + source.remaining());
      if (end > bytes.length) {
        bytes = Arrays.copyOf(bytes, end);
      }
      source.get(bytes, (int) position, source.remaining());
    }

    @Override
    public synchronized int read(ByteBuffer target, long position) {
      int start = (int) Math.min(position, bytes.length);
      int length = Math.min(target.remaining(), bytes.length - start);
      target.put(bytes, start, length);
      return length;
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
  }
}
