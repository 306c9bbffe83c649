package sys.storage.raft.etcdlink;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The responses of one call, for one reading thread. Further responses are requested only while few
 * bytes are unread, so etcd waits for a slow reader instead of filling its heap. An unfinished call
 * ends with its connection.
 */
final class Responses<A extends Message> {
  /** Lets the many small responses of a busy watch be taken together. */
  private static final int READ_AHEAD_BYTES = 512 << 10;

  private final String url;
  private final ClientCall<?, A> call;

  /** An empty element marks the end of the call. */
  private final BlockingQueue<Optional<A>> arrived = new LinkedBlockingQueue<>();

  private final AtomicLong unreadBytes = new AtomicLong();
  private volatile Status end = Status.OK;
  private volatile long movedNanos = System.nanoTime();

  /** Starts the call. */
  <Q> Responses(
      String url,
      ManagedChannel channel,
      MethodDescriptor<Q, A> method,
      Q request,
      Metadata headers,
      int maxBytes) {
    ClientCall<Q, A> started =
        channel.newCall(
            method,
            CallOptions.DEFAULT
                .withMaxInboundMessageSize(maxBytes)
                .withStreamTracerFactory(new Movement()));
    this.url = url;
    this.call = started;
    started.start(new Receiver(), headers);
    started.request(1);
    started.sendMessage(request);
    if (method.getType().clientSendsOneMessage()) {
      started.halfClose();
    }
  }

  /**
   * Returns the next response, or empty if none is complete in time.
   *
   * @throws CallFailure if the call has ended
   */
  Optional<A> poll(long waitNanos) throws CallFailure, InterruptedException {
    Optional<Optional<A>> next = Optional.ofNullable(arrived.poll(waitNanos, TimeUnit.NANOSECONDS));
    if (next.isEmpty()) {
      return Optional.empty();
    }
    if (next.get().isEmpty()) {
      arrived.add(Optional.empty());
      throw new CallFailure(
          url, end.isOk() ? Status.UNAVAILABLE.withDescription("the answer ended early") : end);
    }
    movedNanos = System.nanoTime();
    int bytes = next.get().orElseThrow().getSerializedSize();
    long before = unreadBytes.getAndAdd(-bytes);
    if (before >= READ_AHEAD_BYTES && before - bytes < READ_AHEAD_BYTES) {
      call.request(1);
    }
    return next.get();
  }

  /** Waits for the next response, until no byte of it has arrived for {@code silence}. */
  A take(Duration silence) throws CallFailure, InterruptedException {
    movedNanos = System.nanoTime();
    do {
      Optional<A> next = poll(silence.toNanos() - silentNanos());
      if (next.isPresent()) {
        return next.get();
      }
    } while (silentNanos() < silence.toNanos());
    throw new CallFailure(
        url,
        Status.DEADLINE_EXCEEDED.withDescription(
            "no answer for %d ms".formatted(silence.toMillis())));
  }

  boolean hasEnded() {
    return arrived.contains(Optional.<A>empty());
  }

  void cancel() {
    call.cancel("the responses are no longer needed", null);
  }

  long silentNanos() {
    return System.nanoTime() - movedNanos;
  }

  private final class Receiver extends ClientCall.Listener<A> {
    @Override
    public void onMessage(A response) {
      boolean hasRoom = unreadBytes.addAndGet(response.getSerializedSize()) < READ_AHEAD_BYTES;
      arrived.add(Optional.of(response));
      if (hasRoom) {
        call.request(1);
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      end = status;
      arrived.add(Optional.empty());
    }
  }

  /** Notices the parts of a response that is still incomplete. */
  private final class Movement extends ClientStreamTracer.Factory {
    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void inboundWireSize(long bytes) {
          movedNanos = System.nanoTime();
        }
      };
    }
  }
}
