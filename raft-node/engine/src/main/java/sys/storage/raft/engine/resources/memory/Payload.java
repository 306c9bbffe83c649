package sys.storage.raft.engine.resources.memory;

import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The immutable bytes of a message: a tiny head, followed by a part of a {@link Spool}. Payloads
 * that are derived from each other share their spool, and each of them must be closed.
 */
public final class Payload implements AutoCloseable {

  /** Bytes up to this size need no spool. The fixed charge for a call covers them. */
  public static final int TINY_BYTES = 512;

  private final byte[] head;
  private final Optional<Spool> spool;
  private final long from;
  private final long to;
  private volatile boolean closed;

  private Payload(byte[] head, Optional<Spool> spool, long from, long to) {
    this.head = head;
    this.spool = spool;
    this.from = from;
    this.to = to;
    spool.ifPresent(Spool::retain);
  }

  /** Wraps about {@link #TINY_BYTES} at most. The result need not be closed. */
  public static Payload ofTiny(byte[] bytes) {
    return new Payload(bytes, Optional.empty(), 0, 0);
  }

  static Payload of(Spool spool, long from, long to) {
    return new Payload(new byte[0], Optional.of(spool), from, to);
  }

  public long size() {
    return head.length + to - from;
  }

  /** Whether this payload keeps a temporary file or much memory from other clients. */
  public boolean isLarge() {
    return spool.isPresent() && spool.get().isLarge();
  }

  /** Whether {@link #close} has anything left to free. */
  public boolean isOpen() {
    return spool.isPresent() && !closed;
  }

  /**
   * Returns a payload that has a few more bytes at its start.
   *
   * @throws IllegalStateException if this payload is closed
   */
  public synchronized Payload withPrefix(byte[] prefix) {
    requireOpen();
    return new Payload(Bytes.concat(prefix, head), spool, from, to);
  }

  /** Returns the same bytes for another owner. */
  public Payload share() {
    return withPrefix(new byte[0]);
  }

  /** Returns a section of a payload that came from {@link Spool#toPayload}. */
  public synchronized Payload part(long start, long end) {
    requireOpen();
    if (head.length > 0 || start < 0 || start > end || end > size()) {
      throw new IllegalArgumentException(
          "%d..%d is no section of %d spooled bytes".formatted(start, end, to - from));
    }
    return new Payload(head, spool, from + start, from + end);
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the payload is closed");
    }
  }

  /**
   * Copies as many bytes as fit into the buffer.
   *
   * @param position the first byte to copy
   * @return the number of bytes copied
   */
  public synchronized int read(long position, ByteBuffer into) throws IOException {
    int length = (int) Math.min(into.remaining(), size() - position);
    int ofHead = Math.clamp(head.length - position, 0, length);
    if (ofHead > 0) {
      into.put(head, (int) position, ofHead);
    }
    if (length > ofHead) {
      if (closed) {
        throw new IOException("the payload is closed");
      }
      spool.orElseThrow().copy(from + position + ofHead - head.length, length - ofHead, into);
    }
    return length;
  }

  /** Copies the bytes to the heap. */
  public byte[] toByteArray() throws IOException {
    var bytes = new byte[Math.toIntExact(size())];
    var _ = read(0, ByteBuffer.wrap(bytes));
    return bytes;
  }

  /** Returns the bytes on the heap, without a copy if possible. The caller must not change them. */
  public synchronized ByteBuffer toByteBuffer() throws IOException {
    Optional<ByteBuffer> view =
        head.length == 0 && isOpen() ? spool.orElseThrow().view(from, to) : Optional.empty();
    return view.isPresent() ? view.get() : ByteBuffer.wrap(toByteArray());
  }

  /** Returns an unbuffered stream of the bytes, which is valid until this payload is closed. */
  public InputStream input() {
    return new Input();
  }

  private final class Input extends InputStream {

    private long position;

    @Override
    public int read() throws IOException {
      var one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int at, int length) throws IOException {
      if (position == size()) {
        return -1;
      }
      int some = Payload.this.read(position, ByteBuffer.wrap(into, at, length));
      position += some;
      return some;
    }

    @Override
    public long skip(long bytes) {
      long some = Math.clamp(bytes, 0, size() - position);
      position += some;
      return some;
    }
  }

  /** Releases this payload's hold on the spool. Closing again has no effect. */
  @Override
  public synchronized void close() {
    if (spool.isPresent() && !closed) {
      closed = true;
      spool.get().release();
    }
  }
}
