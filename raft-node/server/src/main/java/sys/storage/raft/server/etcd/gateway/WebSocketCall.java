package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.etcd.gateway.Routes.Route;
import sys.storage.raft.server.etcd.rpc.ApiCall;
import sys.storage.raft.server.etcd.rpc.ByteSource;
import sys.storage.raft.server.etcd.rpc.CallMemory;
import sys.storage.raft.server.etcd.rpc.CallRegistry;
import sys.storage.raft.server.etcd.rpc.ResponseSender;
import sys.storage.raft.server.etcd.rpc.SlowClients;

/**
 * A call over a WebSocket, as in etcd's gateway. Each message is one request or one response in
 * JSON. The connection closes when the call ends.
 *
 * <p>This class writes the frame headers itself, because Netty's encoder needs a whole message in
 * memory. A message is never fragmented, because some clients cannot read fragments.
 */
final class WebSocketCall extends ApiCall {

  /** Exceeds a request to watch a range between two keys of the largest size. */
  static final int MAX_MESSAGE_BYTES = 16 << 10;

  // The first byte of a final frame, and the markers for longer lengths (RFC 6455, section 5.2).
  private static final byte TEXT = (byte) 0x81;
  private static final byte PONG = (byte) 0x8a;
  private static final byte SHORT_LENGTH = 126;
  private static final byte LONG_LENGTH = 127;

  /** A close frame with the status 1000. */
  private static final byte[] NORMAL_CLOSURE = {(byte) 0x88, 2, 0x03, (byte) 0xe8};

  private static final int PIECE_BYTES = 1 << 10;

  private final Route route;
  private final ChannelHandlerContext context;
  private final ResponseSender sender;

  // Only the event loop uses the following fields.
  private final Queue<byte[]> messages = new ArrayDeque<>();
  private boolean receivedAll;

  private WebSocketCall(
      CallRegistry port, Route route, Attributes client, ChannelHandlerContext context) {
    super(
        port, route.method().definition(), client, CallMemory.of(port, client), context.executor());
    this.route = route;
    this.context = context;
    this.sender = new ResponseSender(context, port, chunk -> chunk, this::ready);
  }

  /** Starts the call, at the end of a pipeline that delivers whole messages. */
  static void start(
      CallRegistry port,
      Route route,
      Attributes client,
      ChannelPipeline pipeline,
      Metadata headers) {
    var call = new WebSocketCall(port, route, client, pipeline.lastContext());
    pipeline.addLast(call.new Frames());

    call.start(headers);
  }

  private final class Frames extends SimpleChannelInboundHandler<WebSocketFrame> {
    @Override
    protected void channelRead0(ChannelHandlerContext ignored, WebSocketFrame frame) {
      byte[] bytes = ByteBufUtil.getBytes(frame.content());
      switch (frame) {
        case CloseWebSocketFrame _ -> fail(Status.CANCELLED);
        case PingWebSocketFrame _ -> pong(bytes);
        case PongWebSocketFrame _ -> {}
        default -> receive(bytes);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ignored) {
      cancel();
      sender.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
      UncaughtErrors.report(cause);
      if (cause instanceof DecoderException) {
        fail(
            Status.INVALID_ARGUMENT.withDescription(
                "a WebSocket message is malformed, or exceeds %d bytes"
                    .formatted(MAX_MESSAGE_BYTES)));
      } else {
        var _ = context.close();
      }
    }
  }

  private void receive(byte[] message) {
    if (!receivedAll) {
      messages.add(message);
      deliver();
      context.channel().config().setAutoRead(messages.isEmpty());
    }
  }

  /** A client that does not read gets no pong, so its pings cannot fill the memory. */
  private void pong(byte[] ping) {
    if (isReady()) {
      send(PONG, ping.length, ByteSource.of(Payload.ofTiny(ping)));
    }
  }

  @Override
  protected Optional<Message> nextRequest() {
    Optional<Message> request = Optional.empty();
    while (request.isEmpty() && !messages.isEmpty()) {
      request =
          JsonReader.read(route.method().request(), new ByteArrayInputStream(messages.remove()), 1)
              .stream()
              .findFirst();
    }
    if (request.isPresent() && getMethodDescriptor().getType().clientSendsOneMessage()) {
      stopReceiving();
    }
    context.channel().config().setAutoRead(messages.isEmpty());
    return request;
  }

  private void stopReceiving() {
    receivedAll = true;
    messages.clear();
  }

  @Override
  protected boolean hasReceivedAll() {
    return receivedAll;
  }

  /** Converts the response twice, because the length of a frame precedes its bytes. */
  @Override
  protected void write(Payload response) {
    long length = 0;
    try (ByteSource json = json(response)) {
      ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
      for (boolean last = false; !last; length += piece.position()) {
        last = json.read(piece.clear());
      }
    } catch (IOException e) {
      fail(Status.UNAVAILABLE.withDescription("etcdserver: a temporary file is unreadable: " + e));
      return;
    }
    send(TEXT, length, json(response));
  }

  private ByteSource json(Payload response) {
    return isStream()
        ? JsonTranscoder.result(route.response(), response.share())
        : JsonTranscoder.single(route.response(), response.share());
  }

  private void send(byte type, long length, ByteSource content) {
    ByteBuffer head = ByteBuffer.allocate(2 + Long.BYTES).put(type);
    if (length < SHORT_LENGTH) {
      head.put((byte) length);
    } else if (length <= Character.MAX_VALUE) {
      head.put(SHORT_LENGTH).putChar((char) length);
    } else {
      head.put(LONG_LENGTH).putLong(length);
    }
    synchronized (sender) {
      sender.add(ByteSource.of(Payload.ofTiny(Arrays.copyOf(head.array(), head.position()))));
      sender.add(content);
    }
    sender.flush();
  }

  @Override
  protected void finish(Status status, Metadata trailers) {
    stopReceiving();
    if (!status.isOk() && status.getCode() != Status.Code.CANCELLED) {
      byte[] error =
          (isStream() ? JsonErrors.line(status).strip() : JsonErrors.single(status))
              .getBytes(UTF_8);
      send(TEXT, error.length, ByteSource.of(Payload.ofTiny(error)));
    }
    sender.addLast(
        Unpooled.wrappedBuffer(NORMAL_CLOSURE), () -> SlowClients.disconnect(context.channel()));
    sender.flush();
  }

  @Override
  public boolean isReady() {
    return sender.isReady();
  }
}
