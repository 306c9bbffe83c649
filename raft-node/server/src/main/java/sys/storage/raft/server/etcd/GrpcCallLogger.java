package sys.storage.raft.server.etcd;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Optional;
import sys.storage.raft.server.http.RequestId;
import sys.storage.raft.server.http.RequestLog;

/**
 * Logs each call with a request id. A call that is forwarded to the leader carries its id along, so
 * that the log lines of both members can be matched.
 */
public final class GrpcCallLogger extends ServerStreamTracer.Factory implements ClientInterceptor {

  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of(RequestId.HEADER, Metadata.ASCII_STRING_MARSHALLER);
  private static final Context.Key<String> ID = Context.key("request-id");
  private static final ServerStreamTracer NAMELESS = new ServerStreamTracer() {};
  private static final double NANOS_PER_MILLI = 1e6;

  /**
   * Gives the call the request id that the client sent. If the client sent no valid id, one is
   * generated only if request logging is on.
   */
  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    Optional<String> given = Optional.ofNullable(headers.get(HEADER)).filter(RequestId::isValid);
    return given.isPresent() || RequestLog.isOn()
        ? new LoggingTracer(given.orElseGet(RequestId::draw), method)
        : NAMELESS;
  }

  /** Returns the id of the current call, if requests are logged. */
  static Optional<String> loggedId() {
    return RequestLog.isOn() ? Optional.ofNullable(ID.get()) : Optional.empty();
  }

  private static final class LoggingTracer extends ServerStreamTracer {

    private final String id;
    private final String method;
    private final long sinceNanos = System.nanoTime();

    private LoggingTracer(String id, String method) {
      this.id = id;
      this.method = method;
    }

    @Override
    public Context filterContext(Context context) {
      return context.withValue(ID, id);
    }

    @Override
    public void streamClosed(Status status) {
      if (RequestLog.isOn()) {
        double millis = (System.nanoTime() - sinceNanos) / NANOS_PER_MILLI;
        RequestLog.answered(id, method, status.getCode(), millis);
      }
    }
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    Optional<String> id = Optional.ofNullable(ID.get());
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> answers, Metadata headers) {
        id.ifPresent(name -> headers.put(HEADER, name));
        super.start(answers, headers);
      }
    };
  }
}
