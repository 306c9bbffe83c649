package sys.storage.raft.server.etcd.rpc;

import com.google.common.io.ByteStreams;
import io.grpc.Codec;
import io.grpc.Decompressor;
import io.grpc.DecompressorRegistry;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.Spool;

/**
 * Collects the bytes of a gRPC stream, and splits them into messages. Each message starts with a
 * flag for compression (1 byte) and its length (4 bytes). Not thread-safe.
 */
final class GrpcMessageReader implements AutoCloseable {

  static final int PREFIX_BYTES = 5;

  private static final int UNKNOWN = -1;

  private final MemoryAccount account;
  private final Optional<String> encoding;

  /** A tiny message that arrived in one piece, as most do. It precedes the spooled bytes. */
  private Optional<Payload> tiny = Optional.empty();

  private Optional<Spool> spool = Optional.empty();

  /** Whether the spool still stores messages that were taken from it. */
  private boolean hasGarbage;

  /** The length of the next message, once its prefix has been read. */
  private long length = UNKNOWN;

  private boolean compressed;

  GrpcMessageReader(MemoryAccount account, Optional<String> encoding) {
    this.account = account;
    this.encoding = encoding;
  }

  boolean isEmpty() {
    return tiny.isEmpty() && length == UNKNOWN && spooledBytes() == 0;
  }

  private long spooledBytes() {
    return spool.isPresent() ? spool.get().remaining() : 0;
  }

  /**
   * @throws IOException if there is no room
   */
  void add(ByteBuf data) throws IOException {
    int size = data.readableBytes() - PREFIX_BYTES;
    if (size >= 0
        && size <= Payload.TINY_BYTES
        && isEmpty()
        && data.getByte(data.readerIndex()) == 0
        && data.getInt(data.readerIndex() + 1) == size) {
      tiny =
          Optional.of(
              Payload.ofTiny(ByteBufUtil.getBytes(data, data.readerIndex() + PREFIX_BYTES, size)));
    } else if (data.isReadable()) {
      append(data.nioBuffer());
    }
  }

  private void append(ByteBuffer bytes) throws IOException {
    if (spool.isEmpty()) {
      spool = Optional.of(account.newSpool());
    }
    spool.get().append(bytes);
  }

  /**
   * Returns the next message, which the caller must close, or empty if more bytes are needed.
   *
   * @throws StatusRuntimeException if the message is too large or cannot be decompressed
   * @throws IOException if there is no room
   */
  Optional<Payload> next() throws IOException {
    if (tiny.isPresent()) {
      Optional<Payload> message = tiny;
      tiny = Optional.empty();
      return message;
    }
    if (length == UNKNOWN && spooledBytes() >= PREFIX_BYTES) {
      ByteBuffer prefix = ByteBuffer.wrap(take(PREFIX_BYTES));
      compressed = prefix.get() != 0;
      length = Integer.toUnsignedLong(prefix.getInt());
      requireFits(length);
    }
    if (length == UNKNOWN || spooledBytes() < length) {
      dropGarbage();
      return Optional.empty();
    }
    Payload message = takeMessage();
    return Optional.of(compressed ? decompress(message) : message);
  }

  private static void requireFits(long bytes) {
    if (bytes > RequestWeight.MAX_REQUEST_BYTES) {
      throw RequestWeight.tooLarge(bytes, RequestWeight.MAX_REQUEST_BYTES).asRuntimeException();
    }
  }

  private byte[] take(long bytes) throws IOException {
    var taken = new byte[(int) bytes];
    if (bytes > 0) {
      spool.orElseThrow().read(ByteBuffer.wrap(taken));
    }
    return taken;
  }

  private Payload takeMessage() throws IOException {
    long size = length;
    length = UNKNOWN;
    hasGarbage = spooledBytes() > size;
    if (hasGarbage || spool.isEmpty()) {
      return account.hold(take(size), 0);
    }
    Payload message = spool.get().toPayload();
    close();
    return message;
  }

  /** Moves the start of the next message to a new spool, so that no spool grows without end. */
  private void dropGarbage() throws IOException {
    if (hasGarbage) {
      hasGarbage = false;
      byte[] rest = take(spooledBytes());
      close();
      append(ByteBuffer.wrap(rest));
    }
  }

  private Payload decompress(Payload message) {
    try (message;
        InputStream plain = decompressor().decompress(message.input())) {
      byte[] bytes = ByteStreams.limit(plain, RequestWeight.MAX_REQUEST_BYTES + 1).readAllBytes();
      requireFits(bytes.length);
      return account.hold(bytes, 0);
    } catch (IOException e) {
      throw Status.INTERNAL
          .withDescription("grpc: failed to decompress the received message: " + e.getMessage())
          .asRuntimeException();
    }
  }

  private Decompressor decompressor() {
    if (encoding.isEmpty() || encoding.get().equals(Codec.Identity.NONE.getMessageEncoding())) {
      throw Status.INTERNAL
          .withDescription("grpc: a message is compressed, but grpc-encoding names no compression")
          .asRuntimeException();
    }
    return encoding
        .map(DecompressorRegistry.getDefaultInstance()::lookupDecompressor)
        .orElseThrow(() ->
            Status.UNIMPLEMENTED
                .withDescription("grpc: a message is compressed, but not with gzip")
                .asRuntimeException());
  }

  /** Discards the spooled bytes. */
  @Override
  public void close() {
    spool.ifPresent(Spool::close);
    spool = Optional.empty();
  }
}
