package sys.storage.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The reading side of an open file. Thread-safe. */
public interface ReadableFile extends Closeable {

  /**
   * Reads until the buffer is full or the file ends.
   *
   * @param position the byte offset to read from; the file keeps no current position
   * @return the number of bytes read, which is never negative
   */
  int read(ByteBuffer target, long position) throws IOException;

  /**
   * Reads like {@link #read}, but fills a direct buffer without a copy on the heap, if the file
   * allows that. An interrupt may close the file for all threads.
   */
  default int readDirect(ByteBuffer target, long position) throws IOException {
    return read(target, position);
  }
}
