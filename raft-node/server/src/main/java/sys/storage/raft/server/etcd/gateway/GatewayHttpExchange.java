package sys.storage.raft.server.etcd.gateway;

import io.grpc.Attributes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.etcd.rpc.ByteSource;
import sys.storage.raft.server.etcd.rpc.CallMemory;
import sys.storage.raft.server.etcd.rpc.CallRegistry;
import sys.storage.raft.server.etcd.rpc.ResponseSender;

/** An HTTP request, and the means to respond to it. Thread-safe. */
public final class GatewayHttpExchange {

  static final String TEXT = "text/plain; charset=utf-8";
  static final String JSON = "application/json";

  /**
   * Observes the client's connection during a response. The methods run on the connection's event
   * loop, except that {@link #listen} calls {@link #onGone} directly if the connection is already
   * closed.
   */
  interface Listener {

    /** Called when the client has read most of what was sent. */
    void onReady();

    /** Called when the client disconnects before the response is complete. */
    void onGone();
  }

  private static final Listener NONE =
      new Listener() {
        @Override
        public void onReady() {}

        @Override
        public void onGone() {}
      };

  private final ChannelHandlerContext context;
  private final BooleanSupplier isLast;
  private final Runnable whenAnswered;
  private final HttpRequest head;
  private final CallMemory memory;
  private final ResponseSender sender;
  private final Attributes client;
  private volatile Listener listener = NONE;
  private volatile boolean chunkPerLine;

  /**
   * Creates an exchange for a received request.
   *
   * @param context the context to which the response is written
   * @param client the client's attributes, in the form that gRPC calls expect
   * @param isLast whether the response closes an HTTP/1.1 connection
   * @param whenAnswered runs on the connection's event loop after the response has been sent
   */
  GatewayHttpExchange(
      ChannelHandlerContext context,
      CallRegistry port,
      HttpRequest head,
      Attributes client,
      BooleanSupplier isLast,
      Runnable whenAnswered) {
    this.isLast = isLast;
    this.context = context;
    this.whenAnswered = whenAnswered;
    this.head = head;
    this.memory = CallMemory.of(port, client);
    this.sender = new ResponseSender(context, port, this::asFrame, () -> listener.onReady());
    this.client = client;
  }

  private Object asFrame(ByteBuf bytes) {
    return chunkPerLine ? new HttpChunk.Framed(bytes) : new DefaultHttpContent(bytes);
  }

  HttpMethod method() {
    return head.method();
  }

  String uri() {
    return head.uri();
  }

  /** Returns the path without the query string. The path is not decoded. */
  String path() {
    return pathOf(head);
  }

  static String pathOf(HttpRequest head) {
    String uri = head.uri();
    int query = uri.indexOf('?');
    return query < 0 ? uri : uri.substring(0, query);
  }

  HttpHeaders headers() {
    return head.headers();
  }

  Attributes client() {
    return client;
  }

  /** Returns the memory that is freed when this exchange ends. */
  CallMemory memory() {
    return memory;
  }

  Channel connection() {
    return context.channel();
  }

  EventExecutor loop() {
    return context.executor();
  }

  /** Sets the listener. If the client has already disconnected, notifies the listener at once. */
  void listen(Listener present) {
    listener = present;
    if (isGone()) {
      present.onGone();
    }
  }

  boolean isGone() {
    return !context.channel().isActive();
  }

  void gone() {
    Listener last = listener;
    listener = NONE;
    last.onGone();
    sender.close();
    memory.close();
  }

  /** Returns whether the connection can accept more data now. */
  boolean isReady() {
    return sender.isReady();
  }

  /** Sends a complete response with a short text. */
  void answer(HttpResponseStatus status, String type, String text, String... more) {
    answer(status, type, Payload.ofTiny(text.getBytes(StandardCharsets.UTF_8)), more);
  }

  /** Sends a complete response, and takes over the ownership of its body. */
  void answer(HttpResponseStatus status, String type, Payload body, String... more) {
    begin(status, type, OptionalLong.of(body.size()), more);
    add(ByteSource.of(body));
    end();
  }

  /** Sends a response without a body. */
  void answer(HttpResponseStatus status) {
    var answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.EMPTY_BUFFER);
    complete(answer, Optional.empty());
    answer.headers().set(HttpHeaderNames.CONTENT_LENGTH, 0);
    finish(answer);
  }

  /**
   * Starts a response whose body follows.
   *
   * @param length the size of the body, if it is known
   */
  void begin(HttpResponseStatus status, String type, OptionalLong length, String... more) {
    var answer = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
    complete(answer, Optional.of(type), more);
    if (length.isPresent()) {
      HttpUtil.setContentLength(answer, length.getAsLong());
    } else {
      // HTTP/1.0 has no chunked encoding, so such a client reads until the connection closes.
      HttpUtil.setTransferEncodingChunked(answer, head.protocolVersion().isKeepAliveDefault());
    }
    sender.addHead(answer);
  }

  /** Queues a part of the body, and takes over its ownership. */
  void add(ByteSource part) {
    sender.add(part);
  }

  /** Starts a response whose body consists of the lines of {@link #sendLine}. */
  void beginLines(HttpResponseStatus status, String type, String... more) {
    boolean http1 = context.pipeline().get(HttpChunk.Unwrapper.class) != null;
    chunkPerLine = http1 && head.protocolVersion().isKeepAliveDefault();
    begin(status, type, OptionalLong.empty(), more);
  }

  /** Sends a line. The supplier may be called twice, and must return the same bytes each time. */
  void sendLine(Supplier<ByteSource> line) {
    try {
      sender.add(chunkPerLine ? HttpChunk.of(line) : line.get());
      sender.flush();
    } catch (IOException unreadable) {
      sender.abort(unreadable);
    }
  }

  /** Completes the response. */
  void end() {
    finish(new DefaultLastHttpContent());
  }

  private void finish(Object last) {
    listener = NONE;
    memory.close();
    sender.addLast(last, whenAnswered);
    sender.flush();
  }

  private void complete(HttpResponse answer, Optional<String> type, String... more) {
    HttpHeaders headers = answer.headers();
    headers.set(
        HttpHeaderNames.DATE,
        DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC)));
    if (isLast.getAsBoolean()) {
      HttpUtil.setKeepAlive(answer, false);
    }
    type.ifPresent(it -> headers.set(HttpHeaderNames.CONTENT_TYPE, it));
    for (int i = 0; i < more.length; i += 2) {
      headers.set(more[i], more[i + 1]);
    }
  }
}
