package sys.storage.raft.server.etcd.gateway;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.server.etcd.gateway.Routes.Route;
import sys.storage.raft.server.etcd.rpc.ApiMethod;
import sys.storage.raft.server.etcd.rpc.CallRegistry;
import sys.storage.raft.server.etcd.rpc.Http2Streams;
import sys.storage.raft.server.etcd.rpc.RequestWeight;
import sys.storage.raft.server.etcd.rpc.TooManyRequests;

/**
 * Serves etcd clients that use HTTP and JSON instead of gRPC. Their calls go through the same
 * services and checks as gRPC calls, in-process and without another connection.
 *
 * <p>Base64 in a request may use the URL-safe alphabet, omit the padding and contain escaped line
 * breaks, although etcd refuses some of these mixtures. Unknown fields are ignored, and default
 * values are omitted. An error has the gRPC status in {@code code}, a {@code message}, and the
 * corresponding HTTP status. A call ends with 504 when its {@code Grpc-Timeout} has passed.
 *
 * <p>Each message of a stream is one line with the field {@code result}, and one chunk in HTTP/1.1.
 * A watch or renewal without {@code Content-Length} is answered while its body stays open. A
 * request in such a body, or on a WebSocket, may have 16 KiB. etcd lacks {@code
 * /v3/kv/rangestream}.
 *
 * <p>A browser sends its token as the WebSocket protocols {@code Bearer, TOKEN}. Unlike etcd's
 * gateway, this one ignores the cookie {@code token}, refuses the pages of other websites, and
 * accepts a client certificate as an identity.
 *
 * <p>Lua writes numbers with 14 digits. If a longer {@code start_revision} has that form, the watch
 * starts at the lowest revision that the client can have meant, and may repeat up to 100 revisions.
 * Any other rounded revision is rejected. Only a cluster that was restored or promoted below
 * feature level 10 has such long revisions.
 */
public final class Gateway implements AutoCloseable {

  /**
   * The size limit of an HTTP request body. It exceeds {@link RequestWeight#MAX_REQUEST_BYTES} to
   * allow for whitespace and for Base64, which makes the data a third larger.
   */
  static final int MAX_BODY_BYTES = 3 << 20;

  private static final Logger log = LoggerFactory.getLogger(Gateway.class);

  private static final int CHUNK_BYTES = 64 << 10;

  /** A message counts as this many fields: itself, its key and one more. */
  private static final int FIELDS_PER_OBJECT = 3;

  private final Routes routes;
  private final CallRegistry port;
  private final Pages pages;
  private volatile boolean leaving;

  /**
   * For each open connection, an action that closes the connection after its current requests are
   * answered.
   */
  private final Set<Runnable> connections = ConcurrentHashMap.newKeySet();

  /**
   * The body of a request.
   *
   * @param objects an upper bound on the number of JSON objects in the body
   */
  record Body(Payload text, long objects) {}

  /**
   * Creates a gateway.
   *
   * @param methods the gRPC methods, of which those with an HTTP path are exposed
   */
  public Gateway(CallRegistry port, List<ApiMethod> methods, Pages pages) {
    this.port = port;
    this.routes = new Routes(methods);
    this.pages = pages;
  }

  /** Adds the handlers for HTTP/1.1 at the end of a connection's pipeline. */
  public void serve(Channel connection, Attributes client) {
    var requests = new HttpRequestAggregator(this, port, client);
    int headBytes = Http2Streams.MAX_HEAD_BYTES;
    connection
        .pipeline()
        .addLast(
            new HttpChunk.Unwrapper(),
            new HttpServerCodec(headBytes, headBytes, CHUNK_BYTES),
            new HttpServerKeepAliveHandler(),
            new HttpServerExpectContinueHandler(),
            requests);
    ChannelHandlerContext context = connection.pipeline().context(requests);
    Runnable close = () -> CallRegistry.onLoop(context.executor(), () -> requests.close(context));
    connections.add(close);
    var _ = connection.closeFuture().addListener(_ -> connections.remove(close));
  }

  /** Adds the handlers for one HTTP/2 stream at the end of its pipeline. */
  public void serveStream(ChannelPipeline stream, Attributes client) {
    stream.addLast(
        new Http2StreamFrameToHttpObjectCodec(true), new HttpRequestAggregator(this, port, client));
  }

  /** Returns the route of a request whose client may wait for responses before it ends its body. */
  Optional<Route> duplexRoute(HttpRequest head) {
    return head.method().equals(HttpMethod.POST) && HttpUtil.isTransferEncodingChunked(head)
        ? routes
            .find(GatewayHttpExchange.pathOf(head))
            .filter(route -> !takesOneRequest(route.method()))
        : Optional.empty();
  }

  private static boolean takesOneRequest(ApiMethod method) {
    return method.definition().getMethodDescriptor().getType().clientSendsOneMessage();
  }

  void answer(GatewayHttpExchange exchange, Body body) {
    String path = exchange.path();
    if (exchange.method().equals(HttpMethod.OPTIONS)) {
      exchange.answer(HttpResponseStatus.OK);
    } else if (!Routes.isOne(path)) {
      work(exchange, () -> pages.answer(exchange));
    } else if (WebSocketHandshake.isRequested(exchange) && routes.find(path).isPresent()) {
      WebSocketHandshake.answer(exchange, port, routes.find(path).orElseThrow());
    } else if (!exchange.method().equals(HttpMethod.POST)) {
      refuse(exchange, Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
    } else {
      routes
          .find(path)
          .ifPresentOrElse(
              route -> work(exchange, () -> call(exchange, route, body)),
              () -> refuse(exchange, Status.NOT_FOUND.withDescription("Not Found")));
    }
  }

  /** Handles a request on a virtual thread, because all connections share one event loop. */
  private static void work(GatewayHttpExchange exchange, Runnable answer) {
    Thread.startVirtualThread(() -> {
      try {
        answer.run();
      } catch (StatusRuntimeException refused) {
        refuse(exchange, refused.getStatus());
      } catch (MemoryExhaustedException refused) {
        refuse(exchange, TooManyRequests.because(refused));
      } catch (CancellationException _) {
        // The client disconnected while its request waited for memory.
      } catch (RuntimeException fault) {
        log.error("an HTTP gateway request failed", fault);
        refuse(exchange, Status.INTERNAL.withDescription("internal error: see the member's log"));
      }
    });
  }

  private void call(GatewayHttpExchange exchange, Route route, Body body) {
    try {
      JsonRequests requests = JsonRequests.of(parse(exchange, route.method(), body));
      CallRegistry.onLoop(exchange.loop(), new JsonCall(port, exchange, route, requests)::begin);
    } catch (MemoryExhaustedException refused) {
      // Only a call appears in the metrics and in the log.
      var call = new JsonCall(port, exchange, route, JsonRequests.of(List.of()));
      CallRegistry.onLoop(exchange.loop(), () -> call.refuse(refused));
    }
  }

  private static List<Message> parse(GatewayHttpExchange exchange, ApiMethod method, Body body) {
    boolean one = takesOneRequest(method);
    try (Payload text = body.text()) {
      if (text.size() > Payload.TINY_BYTES) {
        MemoryPool.await(
            exchange
                .memory()
                .reserveRequest(RequestWeight.of(text.size(), body.objects() * FIELDS_PER_OBJECT)));
      }
      List<Message> sent =
          JsonReader.read(method.request(), text.input(), one ? 1 : Integer.MAX_VALUE);
      for (Message message : sent) {
        if (message.getSerializedSize() > RequestWeight.MAX_REQUEST_BYTES) {
          throw RequestWeight.tooLarge(message.getSerializedSize(), RequestWeight.MAX_REQUEST_BYTES)
              .asRuntimeException();
        }
      }
      return one && sent.isEmpty() ? List.of(method.request()) : sent;
    } catch (UncheckedIOException e) {
      // Closing the connection discards the body.
      throw exchange.isGone() ? new CancellationException() : e;
    }
  }

  static void refuse(GatewayHttpExchange exchange, Status status) {
    refuse(exchange, status, JsonErrors.single(status));
  }

  static void refuse(GatewayHttpExchange exchange, Status status, String text) {
    String[] more =
        status.getCode() == Status.Code.UNAUTHENTICATED
            ? new String[] {"WWW-Authenticate", String.valueOf(status.getDescription())}
            : new String[0];
    exchange.answer(
        GrpcHttpStatusMapper.of(status.getCode()), GatewayHttpExchange.JSON, text, more);
  }

  /** Sets {@code Connection: close} on further responses, and leaves idle connections open. */
  public void sendClientsAway() {
    leaving = true;
  }

  boolean isLeaving() {
    return leaving;
  }

  /** Returns whether a connection has no HTTP/1.1 request in progress. Only for its event loop. */
  public static boolean isIdle(Channel connection) {
    var requests = connection.pipeline().get(HttpRequestAggregator.class);
    return requests == null || requests.isIdle();
  }

  /** Closes each connection after its current requests are answered. */
  @Override
  public void close() {
    connections.forEach(Runnable::run);
  }
}
