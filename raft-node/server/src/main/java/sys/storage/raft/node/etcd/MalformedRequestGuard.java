package sys.storage.raft.node.etcd;

import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCall.Listener;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Answers unparsable requests as etcd does. By default, gRPC treats a parse failure as a bug in the
 * service: it gives the client no reason and logs a stack trace each time.
 */
final class MalformedRequestGuard {

  private MalformedRequestGuard() {}

  /** A parsed message, or the reason why parsing failed. */
  private sealed interface Request<Q> {

    record Valid<Q>(Q message) implements Request<Q> {}

    record Invalid<Q>(Status reason) implements Request<Q> {}
  }

  static ServerServiceDefinition of(ServerServiceDefinition service) {
    var guarded = ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
    service.getMethods().forEach(method -> guarded.addMethod(guard(method)));
    return guarded.build();
  }

  private static <Q, A> ServerMethodDefinition<Request<Q>, A> guard(
      ServerMethodDefinition<Q, A> method) {
    MethodDescriptor<Q, A> plain = method.getMethodDescriptor();
    MethodDescriptor<Request<Q>, A> guarded =
        plain.toBuilder(new Requests<>(plain), plain.getResponseMarshaller()).build();
    ServerCallHandler<Q, A> service = method.getServerCallHandler();
    return ServerMethodDefinition.create(
        guarded,
        (call, headers) -> {
          var known = new Call<>(call, plain);
          return new Reader<>(known, service.startCall(known, headers));
        });
  }

  private record Requests<Q>(MethodDescriptor<Q, ?> method) implements Marshaller<Request<Q>> {

    @Override
    public InputStream stream(Request<Q> request) {
      throw new UnsupportedOperationException("a server sends no requests");
    }

    @Override
    public Request<Q> parse(InputStream bytes) {
      try {
        return new Request.Valid<>(method.parseRequest(bytes));
      } catch (StatusRuntimeException e) {
        Throwable reason = e.getCause() == null ? e : e.getCause();
        return new Request.Invalid<>(
            Status.INTERNAL.withDescription(
                "grpc: error unmarshalling request: " + reason.getMessage()));
      }
    }
  }

  /** Passes a client's messages to a service until one of them cannot be parsed. */
  private static final class Reader<Q> extends Listener<Request<Q>> {

    private final Call<Q, ?> call;
    private final Listener<Q> service;
    private boolean broken;

    private Reader(Call<Q, ?> call, Listener<Q> service) {
      this.call = call;
      this.service = service;
    }

    @Override
    public void onMessage(Request<Q> request) {
      switch (request) {
        case Request.Valid<Q>(Q message) -> service.onMessage(message);
        case Request.Invalid<Q>(Status reason) -> {
          broken = true;
          call.close(reason, new Metadata());
        }
      }
    }

    @Override
    public void onHalfClose() {
      if (!broken) {
        service.onHalfClose();
      }
    }

    @Override
    public void onCancel() {
      service.onCancel();
    }

    @Override
    public void onComplete() {
      if (broken) {
        service.onCancel(); // The service did not end the call itself.
      } else {
        service.onComplete();
      }
    }

    @Override
    public void onReady() {
      service.onReady();
    }
  }

  /**
   * Wraps a call to hide the {@link Request} type, so that the service sees its own request type.
   */
  private static final class Call<Q, A> extends ServerCall<Q, A> {

    private final ServerCall<Request<Q>, A> call;
    private final MethodDescriptor<Q, A> method;

    /**
     * Whether the call is closed. A malformed request closes the call without the service's
     * knowledge, so later messages and a second close from the service must be dropped.
     */
    private final AtomicBoolean closed = new AtomicBoolean();

    private Call(ServerCall<Request<Q>, A> call, MethodDescriptor<Q, A> method) {
      this.call = call;
      this.method = method;
    }

    @Override
    public void request(int messages) {
      call.request(messages);
    }

    @Override
    public void sendHeaders(Metadata headers) {
      call.sendHeaders(headers);
    }

    @Override
    public void sendMessage(A message) {
      if (!closed.get()) {
        call.sendMessage(message);
      }
    }

    @Override
    public void close(Status status, Metadata trailers) {
      if (!closed.getAndSet(true)) {
        call.close(status, trailers);
      }
    }

    @Override
    public boolean isCancelled() {
      return call.isCancelled();
    }

    @Override
    public boolean isReady() {
      return call.isReady();
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
      call.setOnReadyThreshold(bytes);
    }

    @Override
    public void setMessageCompression(boolean enabled) {
      call.setMessageCompression(enabled);
    }

    @Override
    public void setCompression(String compressor) {
      call.setCompression(compressor);
    }

    @Override
    public Attributes getAttributes() {
      return call.getAttributes();
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
      return method;
    }
  }
}
