package sys.storage.raft.backup.store;

import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import sys.storage.raft.backup.encryption.BackupKeys;

/**
 * Stores files under names like {@code demo-1b2c3d4e/monday.json}. A file becomes visible only when
 * it is complete. Not thread-safe.
 */
public interface BackupStore extends Closeable {

  /** Starts writing a file. Until finished, the file has a temporary name or no name. */
  Upload create(String name) throws StoreException;

  /**
   * Looks up the size of a file.
   *
   * @return the size in bytes; empty when there is no such file
   */
  OptionalLong size(String name) throws StoreException;

  /** Reads a part of an existing file. */
  byte[] read(String name, long offset, int length) throws StoreException;

  /**
   * Lists the files in a directory.
   *
   * @param directory the part of the file names before the only slash
   * @return the sorted file names; empty when the directory does not exist
   */
  default List<String> list(String directory) throws StoreException {
    return List.copyOf(files(directory).keySet());
  }

  /** Describes the files that {@link #list} names. */
  SortedMap<String, Listed> files(String directory) throws StoreException;

  /** Lists the directories. */
  SortedSet<String> folders() throws StoreException;

  /** Deletes the unfinished uploads that killed processes left in a directory long ago. */
  default void deleteAbandoned(String directory) throws StoreException {}

  /** Deletes a file. Does nothing if the file does not exist. */
  void delete(String name) throws StoreException;

  /** Returns a short description of the store for use in messages. */
  String describe();

  /** Returns the sentence, if any, that follows the statement that a backup does not exist. */
  default String adviceIfMissing() {
    return "";
  }

  /**
   * Returns the keys for the data in the files. The store itself only carries bytes.
   *
   * @throws IOException when the store has a key file, and that file is unusable
   */
  default BackupKeys keys() throws IOException {
    return BackupKeys.NONE;
  }

  /** Writes a file that fits into memory. */
  default void write(String name, byte[] content) throws StoreException {
    try (Upload upload = create(name)) {
      upload.write(content);
      upload.finish();
    }
  }

  @Override
  void close();

  /**
   * A file in a listing.
   *
   * @param written by the store's clock
   */
  record Listed(long sizeBytes, Instant written) {}

  /** A file that is being written. Closing an unfinished upload discards its data. */
  interface Upload extends Closeable {

    /**
     * Appends a part. All parts but the last must have the same length, of at least 5 MiB.
     *
     * @param bytes must not be modified until this method returns
     */
    void write(byte[] bytes) throws StoreException;

    /** Makes the file durable and visible under its name. */
    void finish() throws StoreException;

    @Override
    void close();
  }
}
