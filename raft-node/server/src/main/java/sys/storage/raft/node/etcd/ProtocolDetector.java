package sys.storage.raft.node.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;

/** Detects a client's protocol from the first bytes of its connection. */
final class ProtocolDetector {

  private static final String GRPC_CONTENT = "application/grpc";
  private static final int FRAME_HEADER_BYTES = 9;
  private static final int MAX_FRAME_BYTES = 16 << 10;

  /** Enough bytes to tell {@code PRI}, the start of the HTTP/2 preface, from an HTTP/1.1 method. */
  private static final int TELLING_BYTES = 3;

  private static final int PRIORITY_BYTES = 5;

  /** The result of the detection so far. */
  enum Protocol {
    UNDECIDED,
    /** The client speaks HTTP/2, and its first request will show whether that is gRPC. */
    HTTP_2,
    GRPC,
    PAGES_BY_HTTP_1,
    PAGES_BY_HTTP_2
  }

  private ProtocolDetector() {}

  /** Inspects the bytes received so far without consuming them. */
  static Protocol look(ByteBuf in) {
    ByteBuf preface = Http2CodecUtil.connectionPrefaceBuf();
    try {
      int known = Math.min(in.readableBytes(), preface.readableBytes());
      if (known < TELLING_BYTES) {
        return Protocol.UNDECIDED;
      }
      if (!ByteBufUtil.equals(in, in.readerIndex(), preface, 0, known)) {
        // This is not HTTP/2. An HTTP/1.1 request starts with its method name, which is in capital
        // letters. Any other first byte may be a TLS handshake from another member. Give such a
        // connection to gRPC, because gRPC rejects it at once, whereas the HTTP/1.1 decoder would
        // wait for a complete line.
        return isLetter(in.getByte(in.readerIndex())) ? Protocol.PAGES_BY_HTTP_1 : Protocol.GRPC;
      }
      return known < preface.readableBytes() ? Protocol.HTTP_2 : frames(in, known);
    } finally {
      preface.release();
    }
  }

  private static boolean isLetter(byte first) {
    return first >= 'A' && first <= 'Z';
  }

  private static Protocol frames(ByteBuf in, int from) {
    int at = in.readerIndex() + from;
    while (in.writerIndex() - at >= FRAME_HEADER_BYTES) {
      int length = in.getUnsignedMedium(at);
      int type = in.getByte(at + 3);
      var flags = new Http2Flags(in.getUnsignedByte(at + 4));
      switch (type) {
        case Http2FrameTypes.SETTINGS, Http2FrameTypes.WINDOW_UPDATE, Http2FrameTypes.PRIORITY -> {}
        case Http2FrameTypes.HEADERS -> {
          if (length > MAX_FRAME_BYTES || !flags.endOfHeaders()) {
            return Protocol.GRPC;
          }
          if (in.writerIndex() - at < FRAME_HEADER_BYTES + length) {
            return Protocol.HTTP_2;
          }
          return request(in.slice(at + FRAME_HEADER_BYTES, length), flags);
        }
        default -> {
          return Protocol.GRPC;
        }
      }
      at += FRAME_HEADER_BYTES + length;
    }
    return Protocol.HTTP_2;
  }

  private static Protocol request(ByteBuf frame, Http2Flags flags) {
    try {
      int padding = flags.paddingPresent() ? frame.readUnsignedByte() : 0;
      frame.skipBytes(flags.priorityPresent() ? PRIORITY_BYTES : 0);
      Http2Headers headers =
          new DefaultHttp2HeadersDecoder()
              .decodeHeaders(1, frame.readSlice(frame.readableBytes() - padding));
      CharSequence content = headers.get(HttpHeaderNames.CONTENT_TYPE);
      return content != null && content.toString().startsWith(GRPC_CONTENT)
          ? Protocol.GRPC
          : Protocol.PAGES_BY_HTTP_2;
    } catch (Http2Exception | IndexOutOfBoundsException _) {
      return Protocol.GRPC; // Let gRPC report the malformed frame to the client.
    }
  }
}
