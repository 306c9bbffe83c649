package sys.storage.raft.engine.etcdfile;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A temporary file of records. On Unix the JDK unlinks it when it is opened, so even a killed
 * process leaves no data behind. Not thread-safe.
 */
final class ScratchFile implements Closeable {

  private static final int BUFFER_BYTES = 64 << 10;

  private final FileChannel channel;
  private final OutputStream out;
  private long size;

  ScratchFile(Path directory) throws IOException {
    channel =
        FileChannel.open(
            Files.createTempFile(directory, "export-", ".tmp"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
  }

  long size() {
    return size;
  }

  void append(byte[] bytes) throws IOException {
    out.write(bytes);
    size += bytes.length;
  }

  byte[] read(long at, int length) throws IOException {
    out.flush();
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (channel.read(bytes, at + bytes.position()) < 0) {
        throw new IOException("a temporary file was truncated: check the volume, and try again");
      }
    }
    return bytes.array();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
