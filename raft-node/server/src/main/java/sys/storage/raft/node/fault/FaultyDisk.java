package sys.storage.raft.node.fault;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import sys.storage.raft.node.disk.Disk;
import sys.storage.raft.node.disk.DiskFile;

/** A disk that runs a hook before each fsync. */
final class FaultyDisk implements Disk {

  private final Disk disk;
  private final BeforeFsync before;

  /** The hook. It may block to simulate a slow fsync, or throw to simulate a failed one. */
  @FunctionalInterface
  interface BeforeFsync {
    void run() throws IOException;
  }

  FaultyDisk(Disk disk, BeforeFsync before) {
    this.disk = disk;
    this.before = before;
  }

  @Override
  public void createDirectories(Path directory) throws IOException {
    disk.createDirectories(directory);
  }

  @Override
  public List<String> list(Path directory) throws IOException {
    return disk.list(directory);
  }

  @Override
  public boolean exists(Path file) throws IOException {
    return disk.exists(file);
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    return new File(disk.create(file));
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return new File(disk.open(file));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    disk.rename(from, to);
  }

  @Override
  public void delete(Path file) throws IOException {
    disk.delete(file);
  }

  @Override
  public void discard(Path file, boolean durably) throws IOException {
    if (durably) {
      before.run();
    }
    disk.discard(file, durably);
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    before.run();
    disk.syncDirectory(directory);
  }

  @Override
  public long usableBytes(Path directory) throws IOException {
    return disk.usableBytes(directory);
  }

  @Override
  public Closeable lock(Path file) throws IOException {
    return disk.lock(file);
  }

  private final class File implements DiskFile {
    private final DiskFile file;

    File(DiskFile file) {
      this.file = file;
    }

    @Override
    public long size() throws IOException {
      return file.size();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
      return file.read(target, position);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
      file.write(source, position);
    }

    @Override
    public void zeroFill(long position, int bytes) throws IOException {
      file.zeroFill(position, bytes);
    }

    @Override
    public void writeOverZeros(ByteBuffer source, long position, long fileBytes)
        throws IOException {
      file.writeOverZeros(source, position, fileBytes);
    }

    @Override
    public void sync() throws IOException {
      before.run();
      file.sync();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
