package sys.storage.raft.server.admin.fault;

import java.io.IOException;
import java.nio.file.Path;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;
import sys.storage.raft.disk.ForwardingDisk;
import sys.storage.raft.disk.ForwardingFile;

/** A disk that runs a hook before each fsync. */
final class FaultyDisk extends ForwardingDisk {

  private final BeforeFsync before;

  /** The hook. It may block to simulate a slow fsync, or throw to simulate a failed one. */
  @FunctionalInterface
  interface BeforeFsync {
    void run() throws IOException;
  }

  FaultyDisk(Disk disk, BeforeFsync before) {
    super(disk);
    this.before = before;
  }

  @Override
  public void discard(Path file, boolean durably) throws IOException {
    if (durably) {
      before.run();
    }
    super.discard(file, durably);
  }

  @Override
  public void syncDirectory(Path directory) throws IOException {
    before.run();
    super.syncDirectory(directory);
  }

  @Override
  protected DiskFile wrap(DiskFile file) {
    return new ForwardingFile(file) {
      @Override
      public void sync() throws IOException {
        before.run();
        super.sync();
      }
    };
  }
}
