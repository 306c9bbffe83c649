package sys.storage.raft.node.jetty;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The budget that all {@link Spool}s of the process share, for memory and for temporary files. */
final class SpoolBudget {

  private static final Logger log = LoggerFactory.getLogger(SpoolBudget.class);

  private static final int SHARE_OF_HEAP = 16;
  private static final long DISK_BYTES = 1L << 30;
  private static final long COMPLAINT_NANOS = 60_000_000_000L;

  private final Path directory;
  private final long memoryLimit;
  private final long diskLimit;
  private final AtomicLong memory = new AtomicLong();
  private final AtomicLong disk = new AtomicLong();
  private final AtomicLong lastComplaint = new AtomicLong(System.nanoTime() - COMPLAINT_NANOS);

  SpoolBudget(Path directory, long memoryLimit, long diskLimit) {
    this.directory = directory;
    this.memoryLimit = memoryLimit;
    this.diskLimit = diskLimit;
  }

  /** Creates a budget whose files are in the system's temporary directory. */
  static SpoolBudget ofProcess() {
    return new SpoolBudget(
        Path.of(System.getProperty("java.io.tmpdir", "/tmp")),
        Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP,
        DISK_BYTES);
  }

  boolean takeMemory(long bytes) {
    return take(memory, bytes, memoryLimit);
  }

  void giveMemoryBack(long bytes) {
    memory.addAndGet(-bytes);
  }

  /**
   * @throws IOException if other spools have used up the disk limit
   */
  void takeDisk(long bytes) throws IOException {
    if (!take(disk, bytes, diskLimit)) {
      throw new IOException(
          "temporary files have reached their limit of %d bytes".formatted(diskLimit));
    }
  }

  void giveDiskBack(long bytes) {
    disk.addAndGet(-bytes);
  }

  private static boolean take(AtomicLong taken, long bytes, long limit) {
    if (taken.addAndGet(bytes) <= limit) {
      return true;
    }
    taken.addAndGet(-bytes);
    return false;
  }

  /**
   * Opens a temporary file and unlinks it at once, so that no file is left behind even if the
   * process crashes.
   */
  FileChannel openFile() throws IOException {
    Path path = Files.createTempFile(directory, "raft-node-", ".tmp");
    try {
      return FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    } finally {
      Files.delete(path);
    }
  }

  static void close(FileChannel file) {
    try {
      file.close();
    } catch (IOException e) {
      log.debug("a temporary file could not be closed", e);
    }
  }

  /**
   * Warns that the data of slow clients stays in memory because no temporary file can be written.
   * Logs at most once a minute.
   */
  void complain(IOException e) {
    long last = lastComplaint.get();
    long now = System.nanoTime();
    if (now - last >= COMPLAINT_NANOS && lastComplaint.compareAndSet(last, now)) {
      log.warn(
          "responses to slow clients stay in memory, which may cause 503 for other clients, because no temporary file can be written in"
              + " {}: {}. Give the member a writable directory with free space there",
          directory,
          e.toString());
    }
  }
}
