package sys.storage.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file. One thread may write while others read. Do not interrupt a thread that is using the
 * file, because the JDK then closes the file for all threads.
 */
public interface DiskFile extends ReadableFile {

  /** Size in bytes. */
  long size() throws IOException;

  /** Writes all remaining bytes of the buffer at the position. Durable after {@link #sync}. */
  void write(ByteBuffer source, long position) throws IOException;

  /** Writes zeros to a range that many small writes will overwrite. */
  default void zeroFill(long position, int bytes) throws IOException {
    write(ByteBuffer.allocate(bytes), position);
  }

  /** Like {@link #write}, for a file that holds only zeros from the position to its end. */
  default void writeOverZeros(ByteBuffer source, long position, long fileBytes) throws IOException {
    write(source, position);
  }

  /**
   * Makes written data durable (fdatasync). Never retry after a failure. The state of all data
   * written since the last successful call is then unknown, and a second call may falsely report
   * success ("fsyncgate", 2018).
   */
  void sync() throws IOException;
}
