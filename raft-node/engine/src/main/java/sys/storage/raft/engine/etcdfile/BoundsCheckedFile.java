package sys.storage.raft.engine.etcdfile;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import sys.storage.raft.engine.storage.snapshot.EtcdctlSnapshotFormat;

/**
 * Gives random access to a file that another program wrote. Offsets come from the file itself, so
 * every read is checked against the file's size. Not thread-safe.
 */
final class BoundsCheckedFile implements Closeable {

  /** The most that {@link #load} buffers. An etcd page is 4 KiB unless it has large values. */
  private static final int BUFFER_BYTES = 256 << 10;

  private final Path path;
  private final FileChannel channel;
  private final long size;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
  private ByteOrder order = ByteOrder.LITTLE_ENDIAN;
  private long bufferAt;

  private BoundsCheckedFile(Path path, FileChannel channel, long size) {
    this.path = path;
    this.channel = channel;
    this.size = size;
  }

  static BoundsCheckedFile open(Path path) throws IOException {
    FileChannel channel = FileChannel.open(path);
    try {
      return new BoundsCheckedFile(path, channel, channel.size());
    } catch (IOException | RuntimeException failure) {
      channel.close();
      throw failure;
    }
  }

  long size() {
    return size;
  }

  /** Sets the byte order for later reads of numbers. */
  void setOrder(ByteOrder changed) {
    order = changed;
  }

  /** Returns an exception that reports damage at an offset in the file. */
  IOException damaged(long at, String finding) {
    return EtcdctlSnapshotFormat.damaged(path, at, finding);
  }

  /** Buffers a range of the file, or as much of its beginning as fits into the buffer. */
  void load(long at, long bytes) throws IOException {
    if (at < 0 || at > size) {
      throw damaged(at, "the file has only %d bytes".formatted(size));
    }
    buffer.clear().limit((int) Math.min(Math.min(bytes, BUFFER_BYTES), size - at));
    bufferAt = at;
    fill(buffer, at);
    buffer.flip();
  }

  private void fill(ByteBuffer target, long from) throws IOException {
    long at = from;
    while (target.hasRemaining()) {
      int read = channel.read(target, at);
      if (read < 0) {
        throw new IOException(path + " was truncated while it was being read: copy it first");
      }
      at += read;
    }
  }

  byte[] bytes(long at, int length) throws IOException {
    byte[] bytes = new byte[length];
    read(at, bytes, 0, length);
    return bytes;
  }

  private void read(long at, byte[] target, int offset, int length) throws IOException {
    if (at < 0 || length > size - at) {
      throw damaged(
          at,
          "a read of %d bytes at this position goes beyond the end of the file".formatted(length));
    }
    if (at >= bufferAt && at + length <= bufferAt + buffer.limit()) {
      buffer.get((int) (at - bufferAt), target, offset, length);
    } else {
      fill(ByteBuffer.wrap(target, offset, length), at);
    }
  }

  private ByteBuffer number(long at, int length) throws IOException {
    return ByteBuffer.wrap(bytes(at, length)).order(order);
  }

  int unsigned16(long at) throws IOException {
    return Short.toUnsignedInt(number(at, Short.BYTES).getShort());
  }

  long unsigned32(long at) throws IOException {
    return Integer.toUnsignedLong(number(at, Integer.BYTES).getInt());
  }

  /**
   * Reads a 64-bit number. bbolt's numbers are unsigned, so a value of 2^63 or more is returned as
   * a negative number. A size that large is then rejected like any other invalid size.
   */
  long signed64(long at) throws IOException {
    return number(at, Long.BYTES).getLong();
  }

  /** Returns a stream over a range of the file. Skipping in the stream reads nothing. */
  InputStream stream(long start, long length) {
    return new InputStream() {
      private long position = start;

      private int next(long wanted) {
        return (int) Math.min(wanted, start + length - position);
      }

      @Override
      public int read() throws IOException {
        return next(1) == 0 ? -1 : Byte.toUnsignedInt(bytes(position++, 1)[0]);
      }

      @Override
      public int read(byte[] target, int offset, int wanted) throws IOException {
        int part = next(wanted);
        if (part == 0) {
          return wanted == 0 ? 0 : -1;
        }
        BoundsCheckedFile.this.read(position, target, offset, part);
        position += part;
        return part;
      }

      @Override
      public long skip(long wanted) {
        int part = Math.max(0, next(wanted));
        position += part;
        return part;
      }
    };
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
