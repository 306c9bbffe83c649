package sys.storage.raft.node.etcd;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the calls in progress, so that each gets a response before the port closes. Closing the
 * port would end them as cancelled, and etcd clients retry cancelled calls, even writes.
 */
final class InFlightCallTracker implements ServerInterceptor {

  private final Set<Open<?, ?>> calls = ConcurrentHashMap.newKeySet();

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    var open = new Open<>(call);
    calls.add(open);
    return new SimpleForwardingServerCallListener<>(next.startCall(open, headers)) {
      @Override
      public void onComplete() {
        calls.remove(open);
        super.onComplete();
      }

      @Override
      public void onCancel() {
        calls.remove(open);
        super.onCancel();
      }
    };
  }

  /**
   * Fails all unanswered calls. The error tells the client that its request may or may not have
   * been executed.
   */
  void stop() {
    calls.forEach(Open::stop);
  }

  /** One call. Anything that its service sends after {@link #stop} is dropped. */
  private static final class Open<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private boolean closed;
    private boolean stopped;

    private Open(ServerCall<Q, A> call) {
      super(call);
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
      if (!stopped) {
        super.sendHeaders(headers);
      }
    }

    @Override
    public synchronized void sendMessage(A message) {
      if (!stopped) {
        super.sendMessage(message);
      }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
      if (!stopped) {
        closed = true;
        super.close(status, trailers);
      }
    }

    private synchronized void stop() {
      if (!closed && !stopped) {
        stopped = true;
        super.close(EtcdErrors.stopped().getStatus(), new Metadata());
      }
    }
  }
}
