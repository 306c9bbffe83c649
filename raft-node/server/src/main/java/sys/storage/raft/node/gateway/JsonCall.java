package sys.storage.raft.node.gateway;

import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerStreamTracer.ServerCallInfo;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sys.storage.raft.node.gateway.Routes.Route;

/** Presents a JSON request to its service as an ordinary gRPC call. Thread-safe. */
final class JsonCall extends ServerCall<Message, Message> implements GatewayHttpExchange.Listener {

  /** gRPC gateways send this response header, and some of their clients check for it. */
  private static final String[] BY_GRPC = {"Grpc-Metadata-Content-Type", "application/grpc"};

  private static final Logger log = LoggerFactory.getLogger(JsonCall.class);

  private final GatewayHttpExchange exchange;
  private final Route route;
  private final Metadata headers;
  private final List<ServerStreamTracer> tracers;
  private final CancellableContext context;
  private final AtomicBoolean over = new AtomicBoolean();
  private volatile boolean cancelled;

  /** Serializes the callbacks to the service, and keeps them in order. */
  private final SynchronizationContext turns = new SynchronizationContext((_, e) -> failed(e));

  // Accessed only by tasks that are submitted through turn(), which run one at a time.
  private final Queue<Message> sent;
  private Listener<Message> service = new Listener<>() {};
  private int asked;
  private boolean halfClosed;

  // Accessed only by the service, whose calls do not overlap.
  private Optional<Message> answer = Optional.empty();
  private boolean begun;

  /**
   * Creates a call whose request has been fully received.
   *
   * @param sent all request messages of the client
   */
  JsonCall(
      GatewayHttpExchange exchange,
      Route route,
      List<Message> sent,
      List<? extends ServerStreamTracer.Factory> tracers) {
    this.exchange = exchange;
    this.route = route;
    this.sent = new ArrayDeque<>(sent);
    this.headers = GrpcMetadataConverter.of(exchange.headers());
    String name = getMethodDescriptor().getFullMethodName();
    this.tracers =
        tracers.stream().map(factory -> factory.newServerStreamTracer(name, headers)).toList();
    Context told = Context.ROOT;
    for (ServerStreamTracer tracer : this.tracers) {
      told = tracer.filterContext(told);
    }
    this.context = told.withCancellation();
  }

  void start() {
    tracers.forEach(tracer -> tracer.serverCallStarted(new Info()));
    exchange.listen(this);
    turn(
        () -> {
          if (cancelled) {
            return;
          }
          service = route.method().getServerCallHandler().startCall(this, headers);
          service.onReady();
          deliver();
        });
  }

  private final class Info extends ServerCallInfo<Message, Message> {
    @Override
    public MethodDescriptor<Message, Message> getMethodDescriptor() {
      return JsonCall.this.getMethodDescriptor();
    }

    @Override
    public Attributes getAttributes() {
      return JsonCall.this.getAttributes();
    }

    @Override
    public String getAuthority() {
      return "";
    }
  }

  private void turn(Runnable work) {
    turns.execute(() -> context.run(work));
  }

  private void deliver() {
    while (asked > 0 && !sent.isEmpty()) {
      asked--;
      service.onMessage(sent.remove());
    }
    if (sent.isEmpty() && !halfClosed) {
      halfClosed = true;
      service.onHalfClose();
    }
  }

  private void failed(Throwable fault) {
    log.error("{} failed", getMethodDescriptor().getFullMethodName(), fault);
    close(Status.UNKNOWN.withDescription("internal error: see the member's log"), new Metadata());
  }

  @Override
  public void request(int messages) {
    turn(
        () -> {
          asked += messages;
          deliver();
        });
  }

  @Override
  public void sendHeaders(Metadata more) {
    // The headers are sent with the first message, as in etcd.
  }

  private boolean isStream() {
    return !getMethodDescriptor().getType().serverSendsOneMessage();
  }

  @Override
  public void sendMessage(Message message) {
    if (!isStream()) {
      answer = Optional.of(message);
      return;
    }
    if (over.get()) {
      return;
    }
    if (!begun) {
      begun = true;
      exchange.begin(HttpResponseStatus.OK, GatewayHttpExchange.JSON, BY_GRPC);
    }
    exchange.send(JsonWriter.result(message));
  }

  @Override
  public void close(Status status, Metadata trailers) {
    if (over.getAndSet(true)) {
      return;
    }
    if (begun) {
      if (!status.isOk()) {
        exchange.send(JsonWriter.error(status));
      }
      exchange.end();
    } else if (!status.isOk()) {
      Gateway.refuse(
          exchange, status, isStream() ? JsonWriter.error(status) : JsonWriter.text(status));
    } else if (answer.isPresent()) {
      Message whole = answer.get();
      // Use another thread, because the write blocks if the client reads slowly.
      Thread.startVirtualThread(() -> send(whole));
    } else {
      exchange.answer(HttpResponseStatus.OK);
    }
    end(status, () -> service.onComplete());
  }

  private void send(Message whole) {
    try {
      var out = new ResponseBodyStream(exchange, GatewayHttpExchange.JSON, BY_GRPC);
      JsonWriter.write(whole, out);
      out.finish();
    } catch (IOException _) {
      // The client has disconnected.
    }
  }

  private void end(Status status, Runnable last) {
    turn(last);
    context.cancel(null);
    tracers.forEach(tracer -> tracer.streamClosed(status));
  }

  @Override
  public void onReady() {
    turn(() -> service.onReady());
  }

  @Override
  public void onGone() {
    if (!over.getAndSet(true)) {
      cancelled = true;
      context.cancel(null);
      end(Status.CANCELLED, () -> service.onCancel());
    }
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public boolean isReady() {
    return exchange.isReady();
  }

  @Override
  public MethodDescriptor<Message, Message> getMethodDescriptor() {
    return route.method().getMethodDescriptor();
  }

  @Override
  public Attributes getAttributes() {
    return exchange.client();
  }
}
