package sys.storage.raft.engine.resources.memory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.resources.fallback.BoundedIo;

/**
 * Opens and closes the temporary files of all {@link Spool}s. Thread-safe.
 *
 * <p>The files are on the data volume if its free space exceeds their share plus twice the memory
 * for data. Otherwise they are in the temporary directory, encrypted with keys that exist only in
 * memory. The kubelet does not count them toward {@code ephemeral-storage}.
 *
 * <p>When the files are used up, large reads wait, and a request whose body cannot be stored is
 * refused. A write whose reply cannot be stored is reported as timed out, because it has been
 * executed.
 */
final class SpoolFiles {

  private static final Logger log = LoggerFactory.getLogger(SpoolFiles.class);

  private static final long COMPLAINT_NANOS = 60_000_000_000L;

  private final Path volume;
  private final Path temporary;
  private final BoundedIo temporaryIo;
  private final long spareBytes;
  private final int most;
  private final Semaphore descriptors;
  private final AtomicLong lastComplaint = new AtomicLong(System.nanoTime() - COMPLAINT_NANOS);

  /**
   * @param volume a directory on the data volume
   * @param temporary takes the files while the data volume has no room to spare
   */
  SpoolFiles(Path volume, Path temporary, ProcessLimits limits) {
    this.volume = volume;
    this.temporary = temporary;
    this.temporaryIo = new BoundedIo(temporary.toString());
    // Slow clients must never take the room of the log or of the next snapshot.
    this.spareBytes = limits.spoolBytes() + 2 * limits.stateBytes();
    // The other half of the descriptors is for the log and the sockets.
    this.most = Math.clamp(limits.fileDescriptors() / 2, 1, Integer.MAX_VALUE);
    this.descriptors = new Semaphore(most);
  }

  SpoolFile open() throws IOException {
    if (!descriptors.tryAcquire()) {
      throw new IOException("%d temporary files are open, which is the limit".formatted(most));
    }
    try {
      return volume.toFile().getUsableSpace() >= spareBytes
          ? SpoolFile.plain(volume)
          : SpoolFile.encrypted(temporary, temporaryIo);
    } catch (IOException e) {
      descriptors.release();
      throw e;
    }
  }

  void close(SpoolFile file) {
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
              + " no temporary file can be written in {} or {}: {}. Give the member a writable directory"
              + " with free space there",
          volume,
          temporary,
          e.toString());
    }
  }
}
