package sys.storage.raft.server.etcd.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.server.testing.TestCluster;

/** One HTTP/2 stream on its own connection, for what a gRPC library would not send or show. */
final class RawStream implements AutoCloseable {

  private static final int STREAM = 1;

  private final Socket socket;
  private final DataInputStream in;
  private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false);

  /** Connects to {@code host:port}, and waits until the member has accepted the connection. */
  RawStream(String address) throws IOException {
    URI uri = URI.create("http://" + address);
    socket = new Socket(uri.getHost(), uri.getPort());
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) Patience.stretched(TestCluster.PATIENCE).toMillis());
    in = new DataInputStream(socket.getInputStream());
    socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
    write(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
    next(Http2FrameTypes.SETTINGS);
  }

  /** Returns the headers of a gRPC call. */
  static Http2Headers call(String path) {
    return new DefaultHttp2Headers()
        .method("POST")
        .scheme("http")
        .authority("member")
        .path(path)
        .add("content-type", "application/grpc");
  }

  Socket socket() {
    return socket;
  }

  void open(Http2Headers headers) throws IOException, Http2Exception {
    ByteBuf block = Unpooled.buffer();
    new DefaultHttp2HeadersEncoder().encodeHeaders(STREAM, headers, block);
    write(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, STREAM, ByteBufUtil.getBytes(block));
  }

  void send(byte[] data, boolean last) throws IOException {
    write(Http2FrameTypes.DATA, last ? Http2Flags.END_STREAM : 0, STREAM, data);
  }

  private void write(int type, int flags, int stream, byte[] payload) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
    frame.putInt((payload.length << 8) | type).put((byte) flags).putInt(stream).put(payload);
    socket.getOutputStream().write(frame.array());
  }

  Map<String, String> nextHeaders() throws IOException, Http2Exception {
    var headers = new HashMap<String, String>();
    decoder
        .decodeHeaders(STREAM, next(Http2FrameTypes.HEADERS))
        .forEach(it -> headers.put(it.getKey().toString(), it.getValue().toString()));
    return headers;
  }

  String nextLine() throws IOException {
    var line = new StringBuilder();
    while (line.indexOf("\n") < 0) {
      line.append(next(Http2FrameTypes.DATA).toString(UTF_8));
    }
    return line.toString();
  }

  Http2Error nextReset() throws IOException {
    return Http2Error.valueOf(next(Http2FrameTypes.RST_STREAM).readInt());
  }

  private ByteBuf next(byte type) throws IOException {
    while (true) {
      int lengthAndType = in.readInt();
      in.skipNBytes(1 + Integer.BYTES);
      byte[] payload = in.readNBytes(lengthAndType >>> 8);
      if ((byte) lengthAndType == type) {
        return Unpooled.wrappedBuffer(payload);
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
