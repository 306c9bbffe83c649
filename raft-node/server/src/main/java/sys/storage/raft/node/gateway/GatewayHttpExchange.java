package sys.storage.raft.node.gateway;

import io.grpc.Attributes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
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
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/** A fully received HTTP request, and the means to respond to it. Thread-safe. */
final class GatewayHttpExchange {

  static final String TEXT = "text/plain; charset=utf-8";
  static final String JSON = "application/json";

  /** CORS allows every origin, as in etcd. */
  private static final String ORIGINS = "*";

  private static final String METHODS = "POST, GET, OPTIONS, PUT, DELETE";
  private static final String HEADERS = "accept, content-type, authorization";

  /**
   * Observes the client's connection during a response. The methods run on the connection's event
   * loop, except that {@link #listen} calls {@link #onGone} directly if the connection is already
   * closed.
   */
  interface Listener {

    /** Called when the connection's writability changes, so the client may accept more data. */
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
  private final Runnable whenAnswered;
  private final HttpRequest head;
  private final byte[] body;
  private final Attributes client;
  private volatile Listener listener = NONE;

  /**
   * Creates an exchange for a received request.
   *
   * @param context the context to which the response is written
   * @param client the client's attributes, in the form that gRPC calls expect
   * @param whenAnswered runs on the connection's event loop after the response has been sent
   */
  GatewayHttpExchange(
      ChannelHandlerContext context,
      HttpRequest head,
      byte[] body,
      Attributes client,
      Runnable whenAnswered) {
    this.context = context;
    this.whenAnswered = whenAnswered;
    this.head = head;
    this.body = body;
    this.client = client;
  }

  HttpMethod method() {
    return head.method();
  }

  String uri() {
    return head.uri();
  }

  /** Returns the path without the query string. The path is not decoded. */
  String path() {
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

  InputStream body() {
    return new ByteArrayInputStream(body);
  }

  /** Sets the listener. If the client has already disconnected, notifies the listener at once. */
  void listen(Listener present) {
    listener = present;
    if (!context.channel().isActive()) {
      present.onGone();
    }
  }

  void ready() {
    listener.onReady();
  }

  void gone() {
    Listener last = listener;
    listener = NONE;
    last.onGone();
  }

  /** Returns whether the connection can accept more data now. */
  boolean isReady() {
    return context.channel().isWritable();
  }

  /** Sends a complete response with a body. */
  void answer(HttpResponseStatus status, String type, ByteBuf text, String... more) {
    var answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, text);
    complete(answer, Optional.of(type), more);
    answer.headers().set(HttpHeaderNames.CONTENT_LENGTH, text.readableBytes());
    finish(answer);
  }

  /** Sends a response without a body. */
  void answer(HttpResponseStatus status) {
    var answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.EMPTY_BUFFER);
    complete(answer, Optional.empty());
    answer.headers().set(HttpHeaderNames.CONTENT_LENGTH, 0);
    finish(answer);
  }

  /** Starts a streamed response. */
  void begin(HttpResponseStatus status, String type, String... more) {
    var answer = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
    complete(answer, Optional.of(type), more);
    // HTTP/1.0 has no chunked encoding, so such a client reads until the connection closes.
    HttpUtil.setTransferEncodingChunked(answer, head.protocolVersion().isKeepAliveDefault());
    var unused = context.write(answer);
  }

  void send(ByteBuf part) {
    var unused = context.writeAndFlush(new DefaultHttpContent(part));
  }

  /** Completes a streamed response. */
  void end() {
    finish(new DefaultLastHttpContent());
  }

  /**
   * Aborts an incomplete response by closing the channel, so that the client notices the failure.
   */
  void abandon() {
    var unused = context.close();
  }

  private void finish(Object last) {
    listener = NONE;
    var unused = context.writeAndFlush(last).addListener(_ -> whenAnswered.run());
  }

  private void complete(HttpResponse answer, Optional<String> type, String... more) {
    HttpHeaders headers = answer.headers();
    headers
        .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, ORIGINS)
        .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, METHODS)
        .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, HEADERS)
        .set(
            HttpHeaderNames.DATE,
            DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC)));
    type.ifPresent(it -> headers.set(HttpHeaderNames.CONTENT_TYPE, it));
    for (int i = 0; i < more.length; i += 2) {
      headers.set(more[i], more[i + 1]);
    }
  }
}
