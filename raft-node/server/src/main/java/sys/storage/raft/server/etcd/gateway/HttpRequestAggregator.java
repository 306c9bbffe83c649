package sys.storage.raft.server.etcd.gateway;

import io.grpc.Attributes;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.engine.resources.memory.Spool;
import sys.storage.raft.server.etcd.rpc.CallRegistry;
import sys.storage.raft.server.etcd.rpc.ClientConnection;
import sys.storage.raft.server.etcd.rpc.Http2Streams;
import sys.storage.raft.server.etcd.rpc.RequestWeight;
import sys.storage.raft.server.etcd.rpc.TooManyRequests;

/**
 * Assembles the requests of an HTTP/1.1 connection, or the single request of an HTTP/2 stream.
 * Passes the requests to the gateway one at a time. Closes the channel if a request body arrives
 * too slowly, except for the body of a {@link DuplexCall}. Runs on the connection's event loop.
 */
final class HttpRequestAggregator extends ChannelInboundHandlerAdapter {

  /** The idle timeout. It is long, because clients keep connections open for their next request. */
  private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private static final long GRACE_SECONDS = 30;
  private static final long LOOK_SECONDS = 5;
  private static final int MIN_BYTES_PER_SECOND = 1 << 10;

  private final Gateway gateway;
  private final CallRegistry port;
  private final Attributes client;

  /** Pipelined input that arrived while an earlier request was being answered. */
  private final Queue<Object> later = new ArrayDeque<>();

  private Optional<Coming> coming = Optional.empty();
  private Optional<GatewayHttpExchange> unanswered = Optional.empty();
  private Optional<DuplexCall> duplex = Optional.empty();
  private Optional<ScheduledFuture<?>> looks = Optional.empty();
  private long idleSinceNanos = System.nanoTime();
  private boolean closes;

  /** A request whose body is still arriving. */
  private static final class Coming {
    private final HttpRequest head;
    private final Spool body;
    private final long sinceNanos = System.nanoTime();
    private long bytes;

    /** The number of opening braces. Each one can become a message. */
    private long objects;

    /** Why the body is being discarded. The client gets this error after sending the whole body. */
    private Optional<Status> refusal = Optional.empty();

    private Coming(HttpRequest head, Spool body) {
      this.head = head;
      this.body = body;
    }

    private boolean isTooSlow() {
      double seconds = (System.nanoTime() - sinceNanos) / 1e9;
      return seconds > GRACE_SECONDS && bytes / seconds < MIN_BYTES_PER_SECOND;
    }
  }

  /** Creates the handler for one connection or stream. */
  HttpRequestAggregator(Gateway gateway, CallRegistry port, Attributes client) {
    this.gateway = gateway;
    this.port = port;
    this.client = client;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    looks =
        Optional.of(
            context
                .executor()
                .scheduleWithFixedDelay(
                    () -> look(context), LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS));
  }

  /** Runs when the connection has closed, or has become a WebSocket. */
  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    looks.ifPresent(task -> task.cancel(false));
    // After an upgrade, this handler does not learn that the connection closes.
    dropPipelinedInput();
  }

  private void dropPipelinedInput() {
    later.forEach(ReferenceCountUtil::release);
    later.clear();
  }

  boolean isIdle() {
    return coming.isEmpty() && unanswered.isEmpty();
  }

  private void look(ChannelHandlerContext context) {
    long idle = System.nanoTime() - idleSinceNanos;
    if (isIdle() ? idle > IDLE_NANOS : coming.filter(Coming::isTooSlow).isPresent()) {
      var _ = context.close();
    }
  }

  /** Closes the connection as soon as the current request is answered. */
  void close(ChannelHandlerContext context) {
    closes = true;
    if (unanswered.isEmpty()) {
      var _ = context.close();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!takesInput()) {
      later.add(message);
      // The client is pipelining requests, so stop reading until the current one is answered.
      // Reading is not stopped earlier, because the handler notices a disconnect only by reading.
      context.channel().config().setAutoRead(false);
    } else {
      take(context, message);
    }
  }

  private boolean takesInput() {
    return unanswered.isEmpty() || duplex.filter(DuplexCall::isReceiving).isPresent();
  }

  private void take(ChannelHandlerContext context, Object message) {
    try {
      // Netty reports a malformed chunk as the end of the body, with a failed result.
      if (message instanceof HttpObject part && part.decoderResult().isFailure()) {
        refuse(context, part.decoderResult().cause());
        return;
      }
      if (message instanceof HttpRequest head) {
        begin(context, head);
      }
      if (message instanceof HttpContent part && duplex.isPresent()) {
        duplex.get().receive(part);
      } else if (message instanceof HttpContent part && coming.isPresent()) {
        add(coming.get(), part.content());
        if (part instanceof LastHttpContent) {
          answer(context, coming.get());
        }
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
  }

  private void begin(ChannelHandlerContext context, HttpRequest head) {
    Optional<Status> refusal = ClientConnection.of(client).refusal(head.headers());
    Optional<Routes.Route> route =
        refusal.isPresent() ? Optional.empty() : gateway.duplexRoute(head);
    if (route.isPresent()) {
      beginDuplex(context, head, route.get());
    } else {
      var request = new Coming(head, port.account().newSpool());
      request.refusal = refusal;
      coming = Optional.of(request);
    }
  }

  /** Closes the connection, because the start of the next request is unknown. */
  private static void refuse(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof TooLongHttpHeaderException
        || cause instanceof TooLongHttpLineException)) {
      var _ = context.close();
      return;
    }
    String text =
        "the head of a request may have at most %d bytes\n".formatted(Http2Streams.MAX_HEAD_BYTES);
    var response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
            Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
    HttpUtil.setContentLength(response, text.length());
    HttpUtil.setKeepAlive(response, false);
    var _ = context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  private void add(Coming request, ByteBuf part) {
    int more = part.readableBytes();
    request.bytes += more;
    if (request.refusal.isEmpty() && request.bytes > Gateway.MAX_BODY_BYTES) {
      request.refusal = Optional.of(RequestWeight.tooLarge(request.bytes, Gateway.MAX_BODY_BYTES));
    }
    if (request.refusal.isEmpty() && more > 0) {
      keep(request, part);
    }
    if (request.refusal.isPresent()) {
      request.body.close();
    }
  }

  private void keep(Coming request, ByteBuf part) {
    part.forEachByte(one -> {
      request.objects += one == '{' ? 1 : 0;
      return true;
    });
    try {
      request.body.append(part.nioBuffer());
    } catch (IOException noRoom) {
      request.refusal = Optional.of(TooManyRequests.because(port.account().refusal(noRoom)));
    }
  }

  private GatewayHttpExchange beginExchange(ChannelHandlerContext context, HttpRequest head) {
    var exchange =
        new GatewayHttpExchange(
            context, port, head, client, gateway::isLeaving, () -> endExchange(context));
    unanswered = Optional.of(exchange);
    return exchange;
  }

  private void beginDuplex(ChannelHandlerContext context, HttpRequest head, Routes.Route route) {
    var call = new DuplexCall(port, beginExchange(context, head), route);
    duplex = Optional.of(call);
    call.begin();
  }

  private void endDuplex() {
    duplex.ifPresent(DuplexCall::close);
    duplex = Optional.empty();
  }

  private void answer(ChannelHandlerContext context, Coming request) {
    coming = Optional.empty();
    GatewayHttpExchange exchange = beginExchange(context, request.head);
    try (Spool body = request.body) {
      request.refusal.ifPresentOrElse(
          refusal -> Gateway.refuse(exchange, refusal),
          () ->
              gateway.answer(
                  exchange,
                  new Gateway.Body(exchange.memory().own(body.toPayload()), request.objects)));
    }
  }

  private void endExchange(ChannelHandlerContext context) {
    endDuplex();
    unanswered = Optional.empty();
    idleSinceNanos = System.nanoTime();

    if (closes) {
      var _ = context.close();
      return;
    }
    while (takesInput() && !later.isEmpty()) {
      take(context, later.remove());
    }
    context.channel().config().setAutoRead(later.isEmpty());
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    dropPipelinedInput();
    coming.ifPresent(request -> request.body.close());
    coming = Optional.empty();
    unanswered.ifPresent(GatewayHttpExchange::gone);
    endDuplex();

    context.fireChannelInactive();
  }

  /** Closes the connection. The client has disconnected, or does not speak HTTP. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
