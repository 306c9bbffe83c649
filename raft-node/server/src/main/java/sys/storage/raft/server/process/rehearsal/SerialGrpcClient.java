package sys.storage.raft.server.process.rehearsal;

import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes a few small gRPC calls from one thread. gRPC's own client would load several hundred
 * classes, which a member would then keep in memory for life.
 *
 * <p>The client ignores flow control, so it may send and receive at most 64 KiB.
 */
final class SerialGrpcClient implements AutoCloseable {

  /** A message begins with a flag for compression, and its length. */
  private static final int PREFIX_BYTES = 5;

  private static final byte[] NOTHING = {};

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final Http2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
  private final Map<Integer, Call<?, ?>> calls = new HashMap<>();

  /** Takes over the socket. */
  SerialGrpcClient(Socket socket, Duration timeout) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    out.write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));
    writeFrame(Http2FrameTypes.SETTINGS, 0, 0, NOTHING);
  }

  <Q extends MessageLite, A> A call(MethodDescriptor<Q, A> method, Q request) throws IOException {
    Call<Q, A> call = open(method);
    call.send(request, true);
    return call.receive();
  }

  <Q extends MessageLite, A> Call<Q, A> open(MethodDescriptor<Q, A> method) throws IOException {
    var call = new Call<>(method, 2 * calls.size() + 1);
    calls.put(call.stream, call);
    Http2Headers headers =
        new DefaultHttp2Headers()
            .method("POST")
            .scheme("http")
            .authority("localhost")
            .path("/" + method.getFullMethodName())
            .add("content-type", "application/grpc")
            .add("te", "trailers")
            .add("grpc-timeout", "5S");
    ByteBuf block = Unpooled.buffer();
    try {
      encoder.encodeHeaders(call.stream, headers, block);
    } catch (Http2Exception e) {
      throw new IOException(e);
    }
    writeFrame(
        Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, call.stream, ByteBufUtil.getBytes(block));
    return call;
  }

  private void writeFrame(int type, int flags, int stream, byte[] payload) throws IOException {
    out.writeInt(payload.length << Byte.SIZE | type);
    out.writeByte(flags);
    out.writeInt(stream);
    out.write(payload);
  }

  private void readFrame() throws IOException {
    int lengthAndType = in.readInt();
    int type = lengthAndType & 0xff;
    int flags = in.readUnsignedByte();
    Call<?, ?> call = calls.get(in.readInt());
    byte[] payload = in.readNBytes(lengthAndType >>> Byte.SIZE);
    if (call == null) {
      if (type == Http2FrameTypes.SETTINGS && (flags & Http2Flags.ACK) == 0) {
        writeFrame(type, Http2Flags.ACK, 0, NOTHING);
      }
    } else if (type == Http2FrameTypes.DATA) {
      call.arrived.writeBytes(payload);
    } else {
      call.ended |= type == Http2FrameTypes.RST_STREAM || (flags & Http2Flags.END_STREAM) != 0;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  final class Call<Q extends MessageLite, A> {
    private final MethodDescriptor<Q, A> method;
    private final int stream;
    private final ByteBuf arrived = Unpooled.buffer();
    private boolean ended;

    private Call(MethodDescriptor<Q, A> method, int stream) {
      this.method = method;
      this.stream = stream;
    }

    void send(Q request, boolean last) throws IOException {
      byte[] message = request.toByteArray();
      ByteBuffer framed = ByteBuffer.allocate(PREFIX_BYTES + message.length);
      framed.put((byte) 0).putInt(message.length).put(message);
      writeFrame(Http2FrameTypes.DATA, last ? Http2Flags.END_STREAM : 0, stream, framed.array());
      out.flush();
    }

    /** Blocks until the next response has arrived. */
    A receive() throws IOException {
      while (arrived.readableBytes() < PREFIX_BYTES
          || arrived.readableBytes() < PREFIX_BYTES + arrived.getInt(arrived.readerIndex() + 1)) {
        if (ended) {
          throw new IOException(method.getFullMethodName() + " has failed");
        }
        readFrame();
      }
      byte[] message = new byte[arrived.skipBytes(1).readInt()];
      arrived.readBytes(message);
      return method.parseResponse(new ByteArrayInputStream(message));
    }
  }
}
