package sys.storage.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Writes to a file past the page cache, where the file system allows that. Linux would cache a
 * large write as one folio, and treat the whole folio as dirty whenever a later small write changes
 * it. Not thread-safe.
 */
final class UncachedWriter implements Closeable {
  private final Path path;
  private Optional<FileChannel> channel = Optional.empty();
  private boolean refused;

  UncachedWriter(Path path) {
    this.path = path;
  }

  /**
   * Writes as much as it can. The caller writes the buffer's remaining bytes in the ordinary way,
   * and so meets any lasting error.
   *
   * @param source a direct buffer that starts at a page boundary
   */
  void tryWrite(ByteBuffer source, long position) {
    if (refused) {
      return;
    }
    try {
      if (channel.isEmpty()) {
        channel = Optional.of(FileChannel.open(path, StandardOpenOption.WRITE, direct()));
      }
      channel.get().write(source, position);
    } catch (IOException | UnsupportedOperationException | ReflectiveOperationException _) {
      refused = true; // Direct I/O needs support by the file system, and whole blocks.
    }
  }

  /** A reference to this option causes a compiler warning that cannot be suppressed. */
  private static OpenOption direct() throws ReflectiveOperationException {
    return (OpenOption)
        Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
  }

  @Override
  public void close() throws IOException {
    if (channel.isPresent()) {
      channel.get().close();
    }
  }
}
