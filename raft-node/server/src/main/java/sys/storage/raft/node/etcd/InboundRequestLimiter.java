package sys.storage.raft.node.etcd;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many requests are received at once, because a partly received request occupies memory
 * and its final size is unknown. Each request needs a slot. The server does not read a request
 * until a slot is free, so flow control makes the client wait. Nearly all requests arrive
 * immediately and free their slot again. A request that arrives slowly is aborted if others are
 * waiting for a slot.
 */
final class InboundRequestLimiter implements ServerInterceptor {

  private static final int SLOTS = 64;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The calls that are being received, oldest first. */
  private final Set<InboundCall<?, ?>> arriving = new LinkedHashSet<>();

  private final Deque<InboundCall<?, ?>> waiting = new ArrayDeque<>();

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    // Two kinds of call are exempt. A client-streaming call may send nothing for a long time, and
    // would occupy a slot meanwhile. A forwarded request cannot be slow, because the forwarding
    // member has already received all of it.
    if (CallHeadersInterceptor.isForwarded()
        || !call.getMethodDescriptor().getType().clientSendsOneMessage()) {
      return next.startCall(call, headers);
    }
    var arrival = new InboundCall<>(call);
    ServerCall.Listener<Q> listener = next.startCall(arrival, headers);
    return new SimpleForwardingServerCallListener<>(listener) {
      @Override
      public void onMessage(Q message) {
        end(arrival);
        super.onMessage(message);
      }

      @Override
      public void onHalfClose() {
        end(arrival);
        super.onHalfClose();
      }

      @Override
      public void onCancel() {
        end(arrival);
        super.onCancel();
      }

      @Override
      public void onComplete() {
        end(arrival);
        super.onComplete();
      }
    };
  }

  /** A call whose first message has not come yet. */
  private final class InboundCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private boolean begun;
    private int asked;
    private long sinceNanos;

    private InboundCall(ServerCall<Q, A> call) {
      super(call);
    }

    @Override
    public void request(int messages) {
      synchronized (InboundRequestLimiter.this) {
        if (!begun) {
          asked += messages;
          if (asked > messages || !begin(this)) {
            return;
          }
        }
      }
      super.request(messages);
    }

    private void goOn() {
      super.request(asked);
    }
  }

  /** Admits a call if a slot is free, and queues it otherwise. The caller must hold the lock. */
  private boolean begin(InboundCall<?, ?> arrival) {
    if (arriving.size() < SLOTS) {
      arrival.begun = true;
      arrival.sinceNanos = System.nanoTime();
      arriving.add(arrival);
      return true;
    }
    waiting.add(arrival);
    return false;
  }

  private void end(InboundCall<?, ?> arrival) {
    InboundCall<?, ?> next;
    synchronized (this) {
      if (!arriving.remove(arrival)) {
        waiting.remove(arrival);
        return;
      }
      next = waiting.poll();
      if (next == null || !begin(next)) {
        return;
      }
    }
    next.goOn();
  }

  /** Aborts the oldest call if it is too slow and others are waiting. Call this periodically. */
  void endSlowOnes() {
    InboundCall<?, ?> oldest;
    synchronized (this) {
      if (waiting.isEmpty()) {
        return;
      }
      oldest = arriving.iterator().next();
      if (System.nanoTime() - oldest.sinceNanos < PATIENCE_NANOS) {
        return;
      }
    }
    oldest.close(
        Status.DEADLINE_EXCEEDED.withDescription(
            "etcdserver: the request did not arrive within 10 s, and others wait"),
        new Metadata());
    end(oldest);
  }
}
