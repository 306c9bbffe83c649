package sys.storage.raft.node.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;

/**
 * A FIFO buffer for bytes in transit between a client and the node. The first few bytes stay in
 * memory and the rest go to a temporary file, so a slow client costs only disk space, which is
 * plentiful. Not thread-safe.
 */
final class Spool implements AutoCloseable {

  static final int MEMORY_BYTES = 16 << 10;

  private final SpoolBudget space;

  private byte[] memory = new byte[0];
  private int inMemory;
  private Optional<FileChannel> file = Optional.empty();
  private long written;
  private long read;

  Spool(SpoolBudget space) {
    this.space = space;
  }

  /**
   * Appends either all of the bytes or none of them.
   *
   * @param bytes the bytes to append
   * @throws IOException if there is no space
   */
  void append(ByteBuffer bytes) throws IOException {
    int more = bytes.remaining();
    if (file.isEmpty() && written + more <= MEMORY_BYTES && reserve(written + more)) {
      bytes.get(memory, (int) written, more);
      inMemory += more;
      written += more;
      return;
    }
    space.takeDisk(more);
    try {
      FileChannel out = file();
      ByteBuffer in = bytes.duplicate();
      long at = written - inMemory;
      while (in.hasRemaining()) {
        at += out.write(in, at);
      }
      bytes.position(bytes.limit());
      written += more;
    } catch (IOException e) {
      space.giveDiskBack(more);
      throw e;
    }
  }

  private boolean reserve(long bytes) {
    if (bytes <= memory.length) {
      return true;
    }
    int size = Math.clamp(Long.highestOneBit(Math.max(1, bytes - 1)) * 2, 512, MEMORY_BYTES);
    if (!space.takeMemory(size - memory.length)) {
      return false;
    }
    byte[] larger = new byte[size];
    System.arraycopy(memory, 0, larger, 0, inMemory);
    memory = larger;
    return true;
  }

  private FileChannel file() throws IOException {
    if (file.isEmpty()) {
      file = Optional.of(space.openFile());
    }
    return file.get();
  }

  long remaining() {
    return written - read;
  }

  /** Moves as many bytes as fit into the buffer. */
  void read(ByteBuffer into) throws IOException {
    if (read < inMemory) {
      int some = (int) Math.min(into.remaining(), inMemory - read);
      into.put(memory, (int) read, some);
      read += some;
    }
    while (into.hasRemaining() && read < written) {
      ByteBuffer part = into.slice();
      part.limit((int) Math.min(part.limit(), written - read));
      int some = file().read(part, read - inMemory);
      if (some < 0) {
        throw new IOException("a temporary file is truncated");
      }
      into.position(into.position() + some);
      read += some;
    }
  }

  /** Discards the contents. The spool can be used again afterwards. */
  @Override
  public void close() {
    space.giveMemoryBack(memory.length);
    space.giveDiskBack(written - inMemory);
    file.ifPresent(SpoolBudget::close);
    file = Optional.empty();
    memory = new byte[0];
    inMemory = 0;
    written = 0;
    read = 0;
  }
}
