package sys.storage.raft.node.memory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes the temporary files of all {@link Spool}s. Thread-safe. */
final class SpoolFiles {

  private static final Logger log = LoggerFactory.getLogger(SpoolFiles.class);

  private static final long COMPLAINT_NANOS = 60_000_000_000L;

  private final Path directory;
  private final int most;
  private final Semaphore descriptors;
  private final AtomicLong lastComplaint = new AtomicLong(System.nanoTime() - COMPLAINT_NANOS);

  /**
   * @param fileDescriptors the limit of the process. Spools use at most half of it, so that the
   *     member can still open its log and its sockets
   */
  SpoolFiles(Path directory, long fileDescriptors) {
    this.directory = directory;
    this.most = Math.clamp(fileDescriptors / 2, 1, Integer.MAX_VALUE);
    this.descriptors = new Semaphore(most);
  }

  /**
   * Opens a temporary file and unlinks it at once, so that no file is left behind even if the
   * process crashes.
   */
  FileChannel open() throws IOException {
    if (!descriptors.tryAcquire()) {
      throw new IOException("%d temporary files are open, which is the limit".formatted(most));
    }
    try {
      Path path = Files.createTempFile(directory, "raft-node-", ".tmp");
      try {
        return FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
      } finally {
        Files.delete(path);
      }
    } catch (IOException e) {
      descriptors.release();
      throw e;
    }
  }

  void close(FileChannel file) {
    descriptors.release();
    try {
      file.close();
    } catch (IOException e) {
      log.debug("a temporary file could not be closed", e);
    }
  }

  /** Warns at most once a minute that no temporary file can be written. */
  void complain(IOException e) {
    long last = lastComplaint.get();
    long now = System.nanoTime();
    if (now - last >= COMPLAINT_NANOS && lastComplaint.compareAndSet(last, now)) {
      log.warn(
          "responses to slow clients stay in memory, which may cause 503 for other clients, because"
              + " no temporary file can be written in {}: {}. Give the member a writable directory"
              + " with free space there",
          directory,
          e.toString());
    }
  }
}
