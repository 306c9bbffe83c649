package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.DefaultByteBufHolder;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.etcd.rpc.ByteSource;

/**
 * One message of a stream, framed as exactly one chunk of HTTP/1.1. Clients such as {@code etcd3gw}
 * parse each chunk as a JSON document. Netty would make a chunk of each buffer, and a buffer can
 * hold several messages or a part of one.
 */
final class HttpChunk implements ByteSource {

  private static final int MEASURING_BYTES = 1 << 10;

  private final ByteSource message;
  private final ByteBuffer start;
  private final ByteBuffer end = US_ASCII.encode("\r\n");
  private boolean messageRead;

  /** Bytes that are framed already. Netty's HTTP encoder does not know this type, and skips it. */
  static final class Framed extends DefaultByteBufHolder {
    Framed(ByteBuf bytes) {
      super(bytes);
    }
  }

  /** Belongs between the socket and the HTTP encoder. */
  static final class Unwrapper extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      var _ = context.write(message instanceof Framed framed ? framed.content() : message, promise);
    }
  }

  private HttpChunk(ByteSource message, long length) {
    this.message = message;
    this.start = US_ASCII.encode(Long.toHexString(length) + "\r\n");
  }

  /** Produces the message twice, because its length comes first and it may not fit in memory. */
  static HttpChunk of(Supplier<ByteSource> message) throws IOException {
    long length = 0;
    try (ByteSource measured = message.get()) {
      ByteBuffer piece = ByteBuffer.allocate(MEASURING_BYTES);
      for (boolean last = false; !last; length += piece.position()) {
        last = measured.read(piece.clear());
      }
    }
    return new HttpChunk(message.get(), length);
  }

  @Override
  public Payload payload() {
    return message.payload();
  }

  @Override
  public boolean read(ByteBuffer into) throws IOException {
    if (!copy(start, into)) {
      return false;
    }
    messageRead = messageRead || message.read(into);
    return messageRead && copy(end, into);
  }

  private static boolean copy(ByteBuffer from, ByteBuffer into) {
    while (from.hasRemaining() && into.hasRemaining()) {
      into.put(from.get());
    }
    return !from.hasRemaining();
  }
}
