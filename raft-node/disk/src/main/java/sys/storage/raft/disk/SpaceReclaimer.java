package sys.storage.raft.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Frees the blocks of deleted files in small steps. A file system that frees a gigabyte at once
 * stalls the fsyncs of other files for hundreds of milliseconds, above all if it is mounted with
 * {@code discard}. Thread-safe.
 */
final class SpaceReclaimer {
  static final int STEP_BYTES = 4 << 20;

  private static final long PAUSE_NANOS = 25_000_000;

  /** With more waiting files, the pauses are skipped, so that freeing keeps up with writing. */
  private static final int MAX_PACED_FILES = 64;

  private final Map<FileChannel, Long> remainingBytes = new ConcurrentHashMap<>();
  private final Executor background;

  /** Uses one thread, which exists only while there is work. */
  SpaceReclaimer() {
    this(
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("space-reclaimer").factory()));
  }

  SpaceReclaimer(Executor background) {
    this.background = background;
  }

  /** Takes over the last reference to a deleted file. */
  void add(FileChannel file) throws IOException {
    long bytes = file.size();
    remainingBytes.put(file, bytes);
    try {
      background.execute(() -> shrink(file, bytes));
    } catch (OutOfMemoryError _) {
      finish(); // The system refuses the thread.
    }
  }

  /** The space that deleted files still take. */
  long pendingBytes() {
    return remainingBytes.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Frees all space at once. */
  void finish() throws IOException {
    for (FileChannel file : List.copyOf(remainingBytes.keySet())) {
      file.close();
      remainingBytes.remove(file);
    }
  }

  private void shrink(FileChannel file, long bytes) {
    try (file) {
      for (long size = bytes - STEP_BYTES; size > 0; size -= STEP_BYTES) {
        file.truncate(size);
        file.force(false);
        remainingBytes.replace(file, size);
        if (remainingBytes.size() <= MAX_PACED_FILES) {
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      }
    } catch (IOException _) {
      // Closing the file has freed the remaining blocks.
    } finally {
      remainingBytes.remove(file);
    }
  }
}
