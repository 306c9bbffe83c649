package sys.storage.raft.engine.storage.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.disk.Disk;
import sys.storage.raft.disk.DiskFile;
import sys.storage.raft.disk.DiskTrouble;

/**
 * Creates zero-filled segments, and prepares one spare in the background.
 *
 * <p>Segments are filled with zeros instead of being sparse or using {@code fallocate}. Overwriting
 * allocated blocks needs no file system metadata update at each fsync, and the detection of
 * {@linkplain TornWriteDetection torn writes} needs zeros. Old segments are deleted instead of
 * recycled, because they would have to be zeroed anyway.
 *
 * <p>One thread calls the methods, and another thread prepares the spare.
 */
final class SegmentPreallocator {

  private static final String SPARE = "spare";
  private static final String UNFINISHED_SPARE = "spare.tmp";
  private static final String UNFINISHED_URGENT = "urgent.tmp";
  private static final int CHUNK_BYTES = 256 << 10;
  private static final int URGENT_BYTES = 4 << 20;

  /** Bytes written between fsyncs. Larger fsyncs would delay the log's own fsyncs. */
  private static final int SYNC_BYTES = 4 << 20;

  /** A spare is prepared only if the free space is at least this multiple of its size. */
  private static final int SPARE_SHARE = 2;

  private static final long WAIT_FOR_ROOM_NANOS = 100_000_000;

  /**
   * How often to retry after a "no space" error although the volume reports free space. The retries
   * are limited, because waiting cannot help such a volume. Under a quota, the disk reports no free
   * space after the first error.
   */
  private static final int RETRIES_WITH_ROOM = 3;

  private static final Logger log = LoggerFactory.getLogger(SegmentPreallocator.class);

  private final Disk disk;
  private final Path directory;
  private final int segmentBytes;
  private final Executor background;
  private volatile boolean closed;
  private Optional<CompletableFuture<Void>> preparation = Optional.empty();

  SegmentPreallocator(Disk disk, Path directory, int segmentBytes, Executor background) {
    this.disk = disk;
    this.directory = directory;
    this.segmentBytes = segmentBytes;
    this.background = background;
  }

  /**
   * Deletes the spare and the temporary files of an earlier process, because they may be unfinished
   * or have a different size.
   */
  void deleteLeftovers() throws IOException {
    for (String name : List.of(SPARE, UNFINISHED_SPARE, UNFINISHED_URGENT)) {
      disk.delete(directory.resolve(name));
    }
  }

  /** Starts to prepare a spare unless there is one. Returns at once. */
  void prepare() {
    if (preparation.isEmpty()) {
      preparation = Optional.of(CompletableFuture.runAsync(this::makeSpare, background));
    }
  }

  /**
   * Returns a new segment that is durable under its final name. If the spare is not ready, a
   * smaller segment is created immediately. No write therefore waits for a full-size spare, even on
   * a new member or a slow disk.
   *
   * @param bytes the minimum size; a multiple of {@link TornWriteDetection#BYTES}
   */
  Segment take(int generation, long bytes) throws IOException {
    Path path = directory.resolve(Segment.name(generation));
    if (hasSpareFor(bytes)) {
      preparation = Optional.empty();
      disk.rename(directory.resolve(SPARE), path);
    } else {
      Path unfinished = directory.resolve(UNFINISHED_URGENT);
      fillWhenThereIsRoom(unfinished, Math.max(bytes, Math.min(URGENT_BYTES, segmentBytes)));
      disk.rename(unfinished, path);
    }
    disk.syncDirectory(directory);
    return Segment.open(disk, directory, generation);
  }

  /** Whether {@link #take} needs no new space for a segment of this size. */
  boolean hasSpareFor(long bytes) {
    return bytes <= segmentBytes && isSpareReady();
  }

  /**
   * Zero-fills the file, and waits while the volume is full. Waiting is safe, because the log is
   * intact and the pending write has not been acknowledged.
   */
  private void fillWhenThereIsRoom(Path path, long bytes) throws IOException {
    boolean told = false;
    int retries = RETRIES_WITH_ROOM;
    while (true) {
      try {
        zeroFill(path, bytes);
        if (told) {
          log.warn("the volume of {} has free space again: log writes resume", directory);
        }
        return;
      } catch (IOException failure) {
        disk.delete(path);
        if (closed) {
          throw failure;
        }
        if (disk.usableBytes(directory) >= bytes) {
          // There is enough space now, so retry: a snapshot that did not fit may have filled the
          // volume temporarily, until it was deleted.
          if (retries == 0 || !DiskTrouble.isNoSpace(failure)) {
            throw failure;
          }
          retries--;
          continue;
        }
        if (!told) {
          log.error(
              "the volume of {} is full: the log needs {} bytes to continue. Free space or grow"
                  + " the volume",
              directory,
              bytes);
          told = true;
        }
        LockSupport.parkNanos(WAIT_FOR_ROOM_NANOS);
      }
    }
  }

  /** Aborts the preparation of a spare, and waits until it has stopped. */
  void close() {
    closed = true;
    preparation.ifPresent(running -> running.exceptionally(unfinished -> null).join());
  }

  /**
   * Whether the spare is ready. A failed preparation, for example on a full volume, is reset for a
   * retry.
   */
  private boolean isSpareReady() {
    if (preparation.filter(CompletableFuture::isCompletedExceptionally).isPresent()) {
      if (preparation.get().exceptionNow() instanceof Error error) {
        throw error;
      }
      preparation = Optional.empty();
    }
    return preparation.filter(CompletableFuture::isDone).isPresent();
  }

  private void makeSpare() {
    Path unfinished = directory.resolve(UNFINISHED_SPARE);
    try {
      if (disk.usableBytes(directory) < SPARE_SHARE * (long) segmentBytes) {
        throw new IOException("the volume is too full for a spare segment");
      }
      zeroFill(unfinished, segmentBytes);
      disk.rename(unfinished, directory.resolve(SPARE));
    } catch (IOException failure) {
      try {
        disk.delete(unfinished);
      } catch (IOException stays) {
        failure.addSuppressed(stays); // The file is deleted before the next attempt.
      }
      throw new UncheckedIOException(failure);
    }
  }

  private void zeroFill(Path path, long bytes) throws IOException {
    disk.delete(path);
    try (DiskFile file = disk.create(path)) {
      for (long position = 0; position < bytes; position += CHUNK_BYTES) {
        if (closed) {
          throw new IOException("the log was closed while a segment was prepared");
        }
        file.zeroFill(position, (int) Math.min(CHUNK_BYTES, bytes - position));
        if ((position + CHUNK_BYTES) % SYNC_BYTES == 0) {
          file.sync();
        }
      }
      file.sync();
    }
  }
}
