package sys.storage.raft.engine.resources.memory;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;

/**
 * A FIFO buffer for bytes in transit between a member and a client or peer. The first bytes stay in
 * memory, as far as {@link Share#BUFFERS} has room. The rest go to a temporary file, so a slow
 * client costs only disk space. No method waits for memory.
 *
 * <p>Not thread-safe, but the {@linkplain #toPayload payloads} of a spool may be used on any
 * thread.
 */
public final class Spool implements AutoCloseable {

  /** The most bytes that stay in memory. The largest value fits, so most messages need no file. */
  static final int MEMORY_BYTES = 2 << 20;

  private static final int FIRST_BYTES = 512;

  /** Large spools use only half of the memory, so that small ones rarely need a file. */
  private static final double LARGE_FILL = 0.5;

  private static final double FILL_WITHOUT_FILES = 0.75;

  /** The JDK copies each transfer into a direct buffer of that size, which the thread keeps. */
  private static final int TRANSFER_BYTES = 64 << 10;

  private static final byte[] NOTHING = {};

  private final MemoryAccount account;
  private final SpoolFiles files;
  private final Reservation inHeap;
  private final Reservation onDisk;

  /** Counts the owner and the open payloads. The last of them frees the contents. */
  private final AtomicInteger users = new AtomicInteger(1);

  private byte[] memory = NOTHING;
  private int inMemory;
  private Optional<SpoolFile> file = Optional.empty();
  private long written;
  private long read;
  private boolean closed;

  Spool(MemoryAccount account, SpoolFiles files) {
    this.account = account;
    this.files = files;
    this.inHeap = account.newReservation(Share.BUFFERS);
    this.onDisk = account.newReservation(Share.FILES);
  }

  /**
   * Appends either all of the bytes or none of them.
   *
   * @throws IOException if there is no room; the message names the limit
   */
  public void append(ByteBuffer bytes) throws IOException {
    if (closed) {
      throw new IOException("the connection has ended");
    }
    long size = written + bytes.remaining();
    if (file.isEmpty() && size <= MEMORY_BYTES && grow(size, fill(size))) {
      appendToMemory(bytes);
      return;
    }
    if (!onDisk.tryCharge(bytes.remaining(), 1)) {
      throw new IOException(account.pool(Share.FILES).refusal().getMessage());
    }
    try {
      appendToFile(bytes);
    } catch (IOException e) {
      onDisk.giveBack(bytes.remaining());
      files.complain(e);
      if (file.isPresent() || !grow(size, FILL_WITHOUT_FILES)) {
        throw new IOException("no temporary file can be written: " + e.getMessage(), e);
      }
      appendToMemory(bytes);
    }
  }

  /** Fills an empty spool, and keeps the array itself if the memory has room. */
  void adopt(byte[] bytes) throws IOException {
    if (bytes.length <= MEMORY_BYTES && inHeap.tryCharge(bytes.length, fill(bytes.length))) {
      memory = bytes;
      inMemory = bytes.length;
      written = bytes.length;
    } else {
      append(ByteBuffer.wrap(bytes));
    }
  }

  private static double fill(long size) {
    return size <= MemoryPool.SMALL_BYTES ? 1 : LARGE_FILL;
  }

  private boolean grow(long size, double fill) {
    if (size <= memory.length) {
      return true;
    }
    long capacity = Math.max(FIRST_BYTES, Long.highestOneBit(size - 1) * 2);
    if (!inHeap.tryCharge(capacity - memory.length, fill)) {
      return false;
    }
    memory = Arrays.copyOf(memory, Math.toIntExact(capacity));
    return true;
  }

  private void appendToMemory(ByteBuffer bytes) {
    int more = bytes.remaining();
    bytes.get(memory, inMemory, more);
    inMemory += more;
    written += more;
  }

  private void appendToFile(ByteBuffer bytes) throws IOException {
    if (file.isEmpty()) {
      file = Optional.of(files.open());
    }
    int more = bytes.remaining();
    for (int done = 0; done < more; ) {
      ByteBuffer part = bytes.slice(bytes.position() + done, Math.min(more - done, TRANSFER_BYTES));
      done += file.get().write(part, written - inMemory + done);
    }
    bytes.position(bytes.limit());
    written += more;
  }

  /** Returns a stream that appends to this spool. Closing the stream has no effect. */
  public OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int from, int length) throws IOException {
        append(ByteBuffer.wrap(bytes, from, length));
      }
    };
  }

  /** Returns the number of bytes that {@link #read} has not returned yet. */
  public long remaining() {
    return written - read;
  }

  /** Moves as many bytes as fit into the buffer. */
  public void read(ByteBuffer into) throws IOException {
    int length = (int) Math.min(into.remaining(), remaining());
    copy(read, length, into);
    read += length;
  }

  /** Returns a section without copying it, or empty if a part of that section is in the file. */
  Optional<ByteBuffer> view(long from, long to) {
    return to <= inMemory
        ? Optional.of(ByteBuffer.wrap(memory, (int) from, (int) (to - from)))
        : Optional.empty();
  }

  void copy(long position, int length, ByteBuffer into) throws IOException {
    int done = Math.clamp(inMemory - position, 0, length);
    if (done > 0) {
      into.put(memory, (int) position, done);
    }
    while (done < length) {
      ByteBuffer part = into.slice(into.position(), Math.min(length - done, TRANSFER_BYTES));
      int some = file.orElseThrow().read(part, position + done - inMemory);
      if (some < 0) {
        throw new IOException("a temporary file is truncated");
      }
      into.position(into.position() + some);
      done += some;
    }
  }

  /**
   * Returns the unread bytes. They stay available until both the payload and this spool are closed.
   * Nothing may be appended afterwards.
   */
  public Payload toPayload() {
    return Payload.of(this, read, written);
  }

  /** Whether the spool holds a file or more than a small amount of memory. */
  public boolean isLarge() {
    return file.isPresent() || memory.length > TRANSFER_BYTES * 2;
  }

  void retain() {
    users.incrementAndGet();
  }

  void release() {
    if (users.decrementAndGet() == 0) {
      clear();
    }
  }

  /** Discards the contents. The spool can be used again, but must have no payloads. */
  public void clear() {
    if (memory.length > 0) {
      inHeap.giveBack();
    }
    if (file.isPresent()) {
      files.close(file.get());
      onDisk.giveBack();
    }
    file = Optional.empty();
    memory = NOTHING;
    inMemory = 0;
    written = 0;
    read = 0;
  }

  /** Refuses further bytes, and discards the contents once no payload needs them. */
  @Override
  public void close() {
    if (!closed) {
      closed = true;
      release();
    }
  }
}
