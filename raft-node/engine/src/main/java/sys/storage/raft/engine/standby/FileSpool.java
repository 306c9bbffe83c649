package sys.storage.raft.engine.standby;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.state.standby.StandbyStorage;

/** Buffers a snapshot that arrives from the primary in a temporary file. */
final class FileSpool implements StandbyStorage.Spool {

  private static final Logger log = LoggerFactory.getLogger(FileSpool.class);

  /**
   * The size limit of one read or write. It is small because the JDK keeps, for each thread, a
   * direct buffer as large as the thread's largest transfer.
   */
  private static final int TRANSFER_BYTES = 64 << 10;

  private final FileChannel file;
  private long size;

  FileSpool(FileChannel file) {
    this.file = file;
  }

  @Override
  public void append(byte[] bytes) throws IOException {
    for (int at = 0; at < bytes.length; ) {
      int length = Math.min(TRANSFER_BYTES, bytes.length - at);
      at += file.write(ByteBuffer.wrap(bytes, at, length), size + at);
    }
    size += bytes.length;
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public InputStream read(long bytes) {
    return new InputStream() {
      private long at;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        if (at == bytes) {
          return -1;
        }
        int wanted = (int) Math.min(Math.min(length, TRANSFER_BYTES), bytes - at);
        int read = file.read(ByteBuffer.wrap(target, offset, wanted), at);
        at += Math.max(0, read);
        return read;
      }
    };
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      log.warn("a temporary file cannot be closed: {}", e.toString());
    }
  }
}
