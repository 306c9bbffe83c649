package sys.storage.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Passes each call to another disk, for subclasses that change a few of them. */
public abstract class ForwardingDisk implements Disk {
  private final Disk disk;

  protected ForwardingDisk(Disk disk) {
    this.disk = disk;
  }

  /** Returns what callers get for a file that they create or open. */
  protected abstract DiskFile wrap(DiskFile file);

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
    return wrap(disk.create(file));
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return wrap(disk.open(file));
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

    disk.discard(file, durably);
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {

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

  @Override
  public void lookForRoom() throws IOException {
    disk.lookForRoom();
  }

  @Override
  public boolean hasHiddenLimit() {
    return disk.hasHiddenLimit();
  }
}
