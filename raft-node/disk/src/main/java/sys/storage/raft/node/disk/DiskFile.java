package sys.storage.raft.node.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file. One thread may write while others read. Do not interrupt a thread that is using the
 * file, because the JDK then closes the file for all threads.
 */
public interface DiskFile extends Closeable {

  /** Size in bytes. */
  long size() throws IOException;

  /**
   * Reads until the buffer is full or the file ends.
   *
   * @param position the byte offset to read from; the file keeps no current position
   * @return the number of bytes read, which is never negative
   */
  int read(ByteBuffer target, long position) throws IOException;

  /** Writes all remaining bytes of the buffer at the position. Durable after {@link #sync}. */
  void write(ByteBuffer source, long position) throws IOException;

  /**
   * Makes written data durable (fdatasync). Never retry after a failure. The state of all data
   * written since the last successful call is then unknown, and a second call may falsely report
   * success ("fsyncgate", 2018).
   */
  void sync() throws IOException;
}
