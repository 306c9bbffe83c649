package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import sys.storage.raft.etcd.api.Event;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** The streaming calls of the clients, as blocking methods that an interrupt ends. */
final class Streams {
  private Streams() {}

  /**
   * Watches all keys until revision {@code last} has arrived.
   *
   * @throws AssertionError if a client would have to list again
   */
  static void watch(Channel channel, long first, long last, Consumer<List<Event>> receiver) {
    RangeRequest all = EventLog.range("");
    var request = WatchRequest.newBuilder();
    request
        .getCreateRequestBuilder()
        .setKey(all.getKey())
        .setRangeEnd(all.getRangeEnd())
        .setStartRevision(first);
    var responses = new Responses<WatchResponse>();
    StreamObserver<WatchRequest> requests = WatchGrpc.newStub(channel).watch(responses);
    try {
      requests.onNext(request.build());
      long seen = first - 1;
      while (seen < last) {
        WatchResponse response = responses.take();
        assertThat(response.getCompactRevision())
            .as("the compaction that ended a watch after revision %d", seen)
            .isZero();
        if (response.getCanceled()) {
          throw Status.ABORTED.withDescription(response.getCancelReason()).asRuntimeException();
        }
        if (response.getEventsCount() > 0) {
          receiver.accept(response.getEventsList());
          seen = response.getEventsList().getLast().getKv().getModRevision();
        }
      }
    } finally {
      requests.onError(Status.CANCELLED.asException());
    }
  }

  /** Renews a lease, and returns its TTL in seconds, or 0 if the lease has ended. */
  static long keepAlive(Channel channel, long lease) {
    var responses = new Responses<LeaseKeepAliveResponse>();
    var requests = LeaseGrpc.newStub(channel).leaseKeepAlive(responses);
    requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
    requests.onCompleted();
    return responses.take().getTTL();
  }

  private static final class Responses<T> implements StreamObserver<T> {
    private final BlockingQueue<Optional<T>> queue = new LinkedBlockingQueue<>();
    private volatile Status end = Status.UNAVAILABLE.withDescription("the stream has ended");

    T take() {
      try {
        return queue.take().orElseThrow(() -> end.asRuntimeException());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw Status.CANCELLED.withCause(e).asRuntimeException();
      }
    }

    @Override
    public void onNext(T response) {
      queue.add(Optional.of(response));
    }

    @Override
    public void onError(Throwable error) {
      end = Status.fromThrowable(error);
      onCompleted();
    }

    @Override
    public void onCompleted() {
      queue.add(Optional.empty());
    }
  }
}
