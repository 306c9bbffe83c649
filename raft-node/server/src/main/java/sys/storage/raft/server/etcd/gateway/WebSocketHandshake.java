package sys.storage.raft.server.etcd.gateway;

import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.websocketx.WebSocketDecoderConfig;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.server.etcd.gateway.Routes.Route;
import sys.storage.raft.server.etcd.rpc.CallRegistry;
import sys.storage.raft.server.etcd.rpc.ClientConnection;
import sys.storage.raft.server.etcd.rpc.TooManyRequests;

/** Turns an HTTP/1.1 connection into a WebSocket that carries one call. Runs on the event loop. */
final class WebSocketHandshake {

  /** A browser cannot set headers, so it sends its token as the protocols {@code Bearer, TOKEN}. */
  private static final String BEARER = "Bearer";

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** Small reads limit the number of requests that arrive after the call has stopped reading. */
  private static final int READ_BYTES = 2 << 10;

  /** A frame, the message that it belongs to, and the requests that wait for the service. */
  private static final int CONNECTION_BYTES = 3 * WebSocketCall.MAX_MESSAGE_BYTES;

  private WebSocketHandshake() {}

  static boolean isRequested(GatewayHttpExchange exchange) {
    HttpHeaders headers = exchange.headers();
    return exchange.method().equals(HttpMethod.GET)
        && exchange.connection().pipeline().get(HttpServerCodec.class) != null
        && headers.containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE, true)
        && headers.contains(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true);
  }

  static void answer(GatewayHttpExchange exchange, CallRegistry port, Route route) {
    HttpHeaders headers = exchange.headers();
    Reservation memory = ClientConnection.of(exchange.client()).memory();
    if (!headers.contains(HttpHeaderNames.SEC_WEBSOCKET_KEY)
        || !"13".equals(headers.get(HttpHeaderNames.SEC_WEBSOCKET_VERSION))) {
      Gateway.refuse(
          exchange,
          Status.INVALID_ARGUMENT.withDescription(
              "a WebSocket needs Sec-WebSocket-Key and Sec-WebSocket-Version: 13"));
    } else if (!memory.tryCharge(CONNECTION_BYTES, MemoryAccount.LONG_LIVED_FILL)) {
      Gateway.refuse(exchange, TooManyRequests.because(memory.refusal()));
    } else {
      upgrade(exchange, port, route);
    }
  }

  private static void upgrade(GatewayHttpExchange exchange, CallRegistry port, Route route) {
    Channel connection = exchange.connection();
    ChannelPipeline pipeline = connection.pipeline();
    exchange.memory().close();
    pipeline.remove(HttpRequestAggregator.class);
    pipeline.remove(HttpServerExpectContinueHandler.class);
    pipeline.remove(HttpServerKeepAliveHandler.class);
    connection.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(READ_BYTES));

    var limits =
        WebSocketDecoderConfig.newBuilder()
            .maxFramePayloadLength(WebSocketCall.MAX_MESSAGE_BYTES)
            .closeOnProtocolViolation(false)
            .build();
    var request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, exchange.uri());
    request.headers().set(exchange.headers());
    var _ =
        new WebSocketServerHandshaker13(exchange.uri(), BEARER, limits)
            .handshake(connection, request);
    pipeline.addLast(new WebSocketFrameAggregator(WebSocketCall.MAX_MESSAGE_BYTES));
    WebSocketCall.start(port, route, exchange.client(), pipeline, metadata(exchange.headers()));
  }

  private static Metadata metadata(HttpHeaders headers) {
    Metadata metadata = GrpcMetadataConverter.of(headers);
    String protocols = headers.get(HttpHeaderNames.SEC_WEBSOCKET_PROTOCOL, "");
    if (protocols.startsWith(BEARER + ",")) {
      metadata.put(AUTHORIZATION, protocols.substring(BEARER.length() + 1).strip());
    }
    return metadata;
  }
}
