package sys.storage.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The file system operations that durable storage needs. {@link LocalDisk} is the real
 * implementation. Tests run the log and the snapshots on an implementation that simulates crashes,
 * torn writes, lost writes and I/O errors.
 *
 * <p>After a crash, a file has its contents as of its last {@link DiskFile#sync}, plus any subset
 * of the 512-byte sectors written since. A directory has its entries as of the last {@link
 * #syncDirectory}, or later ones.
 */
public interface Disk {

  /** Creates the directory and any missing parents. The directory is durable on return. */
  void createDirectories(Path directory) throws IOException;

  /** Returns the sorted names of the files in a directory. */
  List<String> list(Path directory) throws IOException;

  boolean exists(Path file) throws IOException;

  /**
   * Creates an empty file, open for reading and writing.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  DiskFile create(Path file) throws IOException;

  /**
   * Opens a file for reading and writing.
   *
   * @throws java.nio.file.NoSuchFileException if the file does not exist
   */
  DiskFile open(Path file) throws IOException;

  /** Renames within one directory, replacing {@code to}; durable after {@link #syncDirectory}. */
  void rename(Path from, Path to) throws IOException;

  /** Deletes a file if it exists. The deletion is durable after {@link #syncDirectory}. */
  void delete(Path file) throws IOException;

  /**
   * Deletes a large file, and may free its blocks in the background. The space counts as usable at
   * once. A {@link DiskFile} that is open on the file stays readable.
   *
   * @param durably whether to sync the directory before any block is freed. Otherwise a crash may
   *     bring the file back, with only a part of its contents
   */
  default void discard(Path file, boolean durably) throws IOException {
    delete(file);
    if (durably) {
      syncDirectory(Objects.requireNonNull(file.getParent()));
    }
  }

  /** Makes creations, renames and deletions in the directory durable. */
  void syncDirectory(Path directory) throws IOException;

  /** Bytes that this process may still write to the volume of {@code directory}. */
  long usableBytes(Path directory) throws IOException;

  /**
   * Finds out whether {@link #usableBytes} is too low, if that takes a trial. May fill the volume
   * for a moment.
   */
  default void lookForRoom() throws IOException {}

  /** Whether a refused write has shown that less fits than the file system says. Does not block. */
  default boolean hasHiddenLimit() {
    return false;
  }

  /**
   * Takes an exclusive lock on a file. The lock is released when the result is closed or the
   * process exits.
   *
   * @throws IOException if this process or another one already holds the lock
   */
  Closeable lock(Path file) throws IOException;
}
