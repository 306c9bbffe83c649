package sys.storage.raft.node.gateway;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.gateway.Routes.Route;
import sys.storage.raft.node.http.RequestMemoryBudget;

/**
 * Serves etcd clients that use HTTP and JSON instead of gRPC. Their calls go through the same
 * services and checks as gRPC calls, in-process and without another connection.
 */
public final class Gateway implements AutoCloseable {

  /** etcd's request limit of 1.5 MiB, plus 512 KiB for gRPC overhead. */
  public static final int MAX_REQUEST_BYTES = (1536 + 512) << 10;

  /**
   * The size limit of an HTTP request body. It exceeds {@link #MAX_REQUEST_BYTES} to allow for
   * whitespace and for Base64, which makes the data a third larger.
   */
  static final int MAX_BODY_BYTES = 3 << 20;

  static final Status OVERLOADED =
      Status.RESOURCE_EXHAUSTED.withDescription(
          "etcdserver: too many requests: the requests in progress have reached their memory limit: retry later");

  private static final Logger log = LoggerFactory.getLogger(Gateway.class);

  private static final int MAX_HEAD_BYTES = 28 << 10;
  private static final int CHUNK_BYTES = 64 << 10;
  private static final int MAX_STREAMS = 100;

  private final Routes routes;
  private final List<? extends ServerStreamTracer.Factory> tracers;
  private final MonitoringEndpoints pages;
  private final RequestMemoryBudget memory;

  /**
   * For each open connection, an action that closes the connection after its current requests are
   * answered.
   */
  private final Set<Runnable> connections = ConcurrentHashMap.newKeySet();

  /**
   * Creates a gateway.
   *
   * @param services the gRPC services to expose
   * @param tracers notified of each call, as for a gRPC call
   */
  public Gateway(
      List<ServerServiceDefinition> services,
      List<? extends ServerStreamTracer.Factory> tracers,
      MonitoringEndpoints pages,
      RequestMemoryBudget memory) {
    this.routes = new Routes(services);
    this.tracers = tracers;
    this.pages = pages;
    this.memory = memory;
  }

  /**
   * Serves a connection with HTTP/1.1.
   *
   * @param behind the name of the pipeline handler after which the gateway adds its own handlers
   * @param client supplies the client's current attributes
   */
  public void serve(ChannelPipeline pipeline, String behind, Supplier<Attributes> client) {
    var requests = new HttpRequestAggregator(this, client, memory);
    pipeline.addAfter(behind, "requests", requests);
    pipeline.addAfter(behind, "continue", new HttpServerExpectContinueHandler());
    pipeline.addAfter(behind, "keep-alive", new HttpServerKeepAliveHandler());
    pipeline.addAfter(
        behind, "http", new HttpServerCodec(MAX_HEAD_BYTES, MAX_HEAD_BYTES, CHUNK_BYTES));
    ChannelHandlerContext context = pipeline.context(requests);
    closing(pipeline.channel(), () -> context.executor().execute(() -> requests.close(context)));
  }

  /** Serves a connection with HTTP/2. */
  public void serveHttp2(ChannelPipeline pipeline, String behind, Supplier<Attributes> client) {
    var codec =
        Http2FrameCodecBuilder.forServer()
            .initialSettings(
                new Http2Settings()
                    .maxConcurrentStreams(MAX_STREAMS)
                    .maxHeaderListSize(MAX_HEAD_BYTES))
            .build();
    pipeline.addAfter(behind, "http", codec);
    pipeline.addAfter(
        "http",
        "streams",
        new Http2MultiplexHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel stream) {
                stream
                    .pipeline()
                    .addLast(new Http2StreamFrameToHttpObjectCodec(true))
                    .addLast(new HttpRequestAggregator(Gateway.this, client, memory));
              }
            }));
    ChannelHandlerContext context = pipeline.context(codec);
    closing(
        pipeline.channel(),
        () -> {
          var unused = context.close();
        });
  }

  private void closing(Channel connection, Runnable close) {
    connections.add(close);
    var unused = connection.closeFuture().addListener(_ -> connections.remove(close));
  }

  static Status tooLarge(long bytes, int most) {
    return Status.RESOURCE_EXHAUSTED.withDescription(
        "grpc: received message larger than max (%d vs. %d)".formatted(bytes, most));
  }

  void answer(GatewayHttpExchange exchange) {
    String path = exchange.path();
    if (exchange.method().equals(HttpMethod.OPTIONS)) {
      exchange.answer(HttpResponseStatus.OK);
    } else if (!Routes.isOne(path)) {
      work(exchange, () -> pages.answer(exchange));
    } else if (!exchange.method().equals(HttpMethod.POST)) {
      refuse(exchange, Status.UNIMPLEMENTED.withDescription("Method Not Allowed"));
    } else {
      routes
          .find(path)
          .ifPresentOrElse(
              route -> work(exchange, () -> call(exchange, route)),
              () -> refuse(exchange, Status.NOT_FOUND.withDescription("Not Found")));
    }
  }

  /** Handles a request on a virtual thread, because all connections share one event loop. */
  private static void work(GatewayHttpExchange exchange, Runnable answer) {
    Thread.startVirtualThread(
        () -> {
          try {
            answer.run();
          } catch (StatusRuntimeException refused) {
            refuse(exchange, refused.getStatus());
          } catch (RuntimeException fault) {
            log.error("an HTTP gateway request failed", fault);
            refuse(
                exchange, Status.INTERNAL.withDescription("internal error: see the member's log"));
          }
        });
  }

  private void call(GatewayHttpExchange exchange, Route route) {
    boolean one = route.method().getMethodDescriptor().getType().clientSendsOneMessage();
    List<Message> sent =
        JsonReader.read(route.request(), exchange.body(), one ? 1 : Integer.MAX_VALUE);
    for (Message message : sent) {
      if (message.getSerializedSize() > MAX_REQUEST_BYTES) {
        throw tooLarge(message.getSerializedSize(), MAX_REQUEST_BYTES).asRuntimeException();
      }
    }
    List<Message> whole = one && sent.isEmpty() ? List.of(route.request()) : sent;
    new JsonCall(exchange, route, whole, tracers).start();
  }

  static void refuse(GatewayHttpExchange exchange, Status status) {
    refuse(exchange, status, JsonWriter.text(status));
  }

  static void refuse(GatewayHttpExchange exchange, Status status, ByteBuf text) {
    String[] more =
        status.getCode() == Status.Code.UNAUTHENTICATED
            ? new String[] {"WWW-Authenticate", String.valueOf(status.getDescription())}
            : new String[0];
    exchange.answer(
        GrpcHttpStatusMapper.of(status.getCode()), GatewayHttpExchange.JSON, text, more);
  }

  /** Closes each connection after its current requests are answered. */
  @Override
  public void close() {
    connections.forEach(Runnable::run);
  }
}
