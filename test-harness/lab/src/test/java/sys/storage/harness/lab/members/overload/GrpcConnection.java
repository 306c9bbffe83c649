package sys.storage.harness.lab.members.overload;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A gRPC client that discards responses as they arrive. grpc-java cannot do that: it collects each
 * message in memory, as fast as the member sends it. This class speaks as much of HTTP/2 (RFC 9113)
 * as a member needs. One thread; interrupting a virtual thread ends its call.
 */
final class GrpcConnection implements AutoCloseable {

  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int ACK = 1;
  private static final int END_HEADERS = 4;
  private static final short INITIAL_WINDOW_SIZE = 4;
  private static final int FRAME_BYTES = 16 << 10;
  private static final int DEFAULT_WINDOW_BYTES = 65_535;
  private static final int HUGE_WINDOW_BYTES = 1 << 30;

  /** How much a member may send on a stream before the client has read it. */
  enum Window {
    /** Flow control holds the member back when the client does not read. */
    SMALL,
    /** Only TCP holds the member back. */
    HUGE,
    /** The client's library still answers the member, but its program never takes the response. */
    NEVER_RENEWED
  }

  private static final class Call {
    int sent;
    long sendWindow;
    long received;
    int unrenewed;
  }

  private final URI member;
  private final Window window;
  private final Socket socket = new Socket();
  private final DataInputStream in;
  private final DataOutputStream out;
  private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
  private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder(false);
  private final byte[] payload = new byte[FRAME_BYTES];
  private final Map<Integer, Call> calls = new LinkedHashMap<>();
  private final List<Reply> replies = new ArrayList<>();
  private long sendWindow = DEFAULT_WINDOW_BYTES;
  private int initialSendWindow = DEFAULT_WINDOW_BYTES;
  private int unrenewed;
  private int nextStream = 1;

  GrpcConnection(URI member, SSLContext tls, Window window) throws IOException {
    this.member = member;
    this.window = window;
    try {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(member.getHost(), member.getPort()));
      Socket spoken = member.getScheme().equals("https") ? secure(socket, member, tls) : socket;
      this.in = new DataInputStream(new BufferedInputStream(spoken.getInputStream(), FRAME_BYTES));
      this.out =
          new DataOutputStream(new BufferedOutputStream(spoken.getOutputStream(), 2 * FRAME_BYTES));
    } catch (IOException e) {
      socket.close();
      throw e;
    }
    out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    head(6, SETTINGS, 0, 0);
    out.writeShort(INITIAL_WINDOW_SIZE);
    out.writeInt(window == Window.HUGE ? HUGE_WINDOW_BYTES : DEFAULT_WINDOW_BYTES);
    renew(0, HUGE_WINDOW_BYTES);
  }

  private static Socket secure(Socket plain, URI member, SSLContext tls) throws IOException {
    var secure =
        (SSLSocket)
            tls.getSocketFactory().createSocket(plain, member.getHost(), member.getPort(), true);
    SSLParameters parameters = secure.getSSLParameters();
    parameters.setApplicationProtocols(new String[] {"h2"});
    secure.setSSLParameters(parameters);
    return secure;
  }

  /**
   * Makes the same call on several streams at once, and blocks until all have ended.
   *
   * @param method such as {@code etcdserverpb.KV/Range}
   * @param messages one, unless the method takes a stream
   * @throws IOException if the connection breaks; it cannot be used again
   */
  List<Reply> call(
      String method,
      Map<String, String> metadata,
      List<? extends Message> messages,
      int streams,
      Pace pace)
      throws IOException, InterruptedException {
    byte[] body = body(messages);
    replies.clear();
    try {
      for (int i = 0; i < streams; i++) {
        open(method, metadata);
      }
      long received = 0;
      while (!calls.isEmpty()) {
        send(body);
        int bytes = receive();
        if (bytes > 0) {
          received += bytes;
          pace.afterReading(received);
        }
      }
    } catch (Http2Exception e) {
      throw new IOException(e);
    }
    return List.copyOf(replies);
  }

  private static byte[] body(List<? extends Message> messages) {
    var body =
        ByteBuffer.allocate(
            messages.stream().mapToInt(message -> 5 + message.getSerializedSize()).sum());
    for (Message message : messages) {
      body.put((byte) 0).putInt(message.getSerializedSize()).put(message.toByteArray());
    }
    return body.array();
  }

  private void open(String method, Map<String, String> metadata)
      throws IOException, Http2Exception {
    Http2Headers headers =
        new DefaultHttp2Headers()
            .method("POST")
            .scheme(member.getScheme())
            .authority(member.getAuthority())
            .path("/" + method)
            .add("content-type", "application/grpc")
            .add("te", "trailers");
    metadata.forEach(headers::add);
    ByteBuf block = Unpooled.buffer();
    encoder.encodeHeaders(nextStream, headers, block);
    head(block.readableBytes(), HEADERS, END_HEADERS, nextStream);
    block.readBytes((OutputStream) out, block.readableBytes());
    var call = new Call();
    call.sendWindow = initialSendWindow;
    calls.put(nextStream, call);
    nextStream += 2;
  }

  /** Sends what flow control allows. The streams take turns, as in a real client. */
  private void send(byte[] body) throws IOException {
    for (boolean progress = true; progress; ) {
      progress = false;
      for (Map.Entry<Integer, Call> stream : calls.entrySet()) {
        Call call = stream.getValue();
        int length =
            (int)
                Math.min(
                    Math.min(FRAME_BYTES, body.length - call.sent),
                    Math.min(sendWindow, call.sendWindow));
        if (length > 0) {
          head(length, DATA, call.sent + length == body.length ? END_STREAM : 0, stream.getKey());
          out.write(body, call.sent, length);
          call.sent += length;
          call.sendWindow -= length;
          sendWindow -= length;
          progress = true;
        }
      }
    }
    out.flush();
  }

  /** Reads one frame, and returns how many bytes of a response it held. */
  private int receive() throws IOException, Http2Exception {
    int lengthAndType = in.readInt();
    int length = lengthAndType >>> 8;
    int type = lengthAndType & 0xFF;
    int flags = in.readUnsignedByte();
    int stream = in.readInt();
    in.readFully(payload, 0, length);
    ByteBuffer content = ByteBuffer.wrap(payload, 0, length);
    switch (type) {
      case DATA -> discard(stream, length);
      case HEADERS -> {
        Http2Headers headers = decoder.decodeHeaders(stream, Unpooled.wrappedBuffer(content));
        if ((flags & END_STREAM) != 0) {
          int code = headers.getInt("grpc-status", Status.Code.UNKNOWN.value());
          end(
              stream,
              Status.fromCodeValue(code).getCode().name(),
              headers.get("grpc-message", "").toString());
        }
      }
      case RST_STREAM -> end(stream, Reply.RESET, "error code " + content.getInt());
      case SETTINGS -> {
        if ((flags & ACK) == 0) {
          adopt(content);
        }
      }
      case PING -> {
        head(length, PING, ACK, 0);
        out.write(payload, 0, length);
      }
      case WINDOW_UPDATE -> widen(stream, content.getInt());
      default -> {} // After GOAWAY the member closes the connection, which the next read reports.
    }
    return type == DATA ? length : 0;
  }

  private void discard(int stream, int length) throws IOException {
    unrenewed += length;
    if (unrenewed > HUGE_WINDOW_BYTES / 2) {
      renew(0, unrenewed);
      unrenewed = 0;
    }
    Call call = calls.get(stream);
    if (call != null) {
      call.received += length;
      call.unrenewed += length;
      int threshold =
          switch (window) {
            case SMALL -> DEFAULT_WINDOW_BYTES / 2;
            case HUGE -> HUGE_WINDOW_BYTES / 2;
            case NEVER_RENEWED -> Integer.MAX_VALUE;
          };
      if (call.unrenewed > threshold) {
        renew(stream, call.unrenewed);
        call.unrenewed = 0;
      }
    }
  }

  private void end(int stream, String status, String detail) {
    Call call = calls.remove(stream);
    if (call != null) {
      replies.add(new Reply(status, detail, call.received));
    }
  }

  private void adopt(ByteBuffer settings) throws IOException {
    while (settings.hasRemaining()) {
      short setting = settings.getShort();
      int value = settings.getInt();
      if (setting == INITIAL_WINDOW_SIZE) {
        calls.values().forEach(call -> call.sendWindow += value - initialSendWindow);
        initialSendWindow = value;
      }
    }
    head(0, SETTINGS, ACK, 0);
  }

  private void widen(int stream, int bytes) {
    Call call = calls.get(stream);
    if (stream == 0) {
      sendWindow += bytes;
    } else if (call != null) {
      call.sendWindow += bytes;
    }
  }

  private void renew(int stream, int bytes) throws IOException {
    head(4, WINDOW_UPDATE, 0, stream);
    out.writeInt(bytes);
  }

  private void head(int length, int type, int flags, int stream) throws IOException {
    out.writeInt((length << 8) | type);
    out.writeByte(flags);
    out.writeInt(stream);
  }

  /** Does not end TLS in order, because that would wait for a member that may be paused. */
  @Override
  public void close() throws IOException {
    socket.close();
  }
}
