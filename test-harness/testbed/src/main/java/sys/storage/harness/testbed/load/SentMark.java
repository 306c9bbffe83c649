package sys.storage.harness.testbed.load;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Set;

/** Tracks whether a gRPC call has sent its request. An unsent request cannot have had an effect. */
final class SentMark implements ClientInterceptor {

  /** Status codes that mean that the member did not execute the request. */
  private static final Set<Status.Code> REFUSALS =
      Set.of(Status.Code.RESOURCE_EXHAUSTED, Status.Code.INVALID_ARGUMENT);

  private static final Metadata.Key<String> NOT_EXECUTED =
      Metadata.Key.of("raft-not-executed", Metadata.ASCII_STRING_MARSHALLER);

  private volatile boolean sent;

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return next.newCall(
        method,
        options.withStreamTracerFactory(
            new ClientStreamTracer.Factory() {
              @Override
              public ClientStreamTracer newClientStreamTracer(
                  ClientStreamTracer.StreamInfo info, Metadata headers) {
                return new ClientStreamTracer() {
                  @Override
                  public void outboundMessage(int number) {
                    sent = true;
                  }
                };
              }
            }));
  }

  /** Returns whether a failed call definitely changed nothing. */
  boolean isUntouched(StatusRuntimeException failure) {
    Metadata trailers = failure.getTrailers();
    return !sent
        || REFUSALS.contains(failure.getStatus().getCode())
        || (trailers != null && trailers.containsKey(NOT_EXECUTED));
  }
}
