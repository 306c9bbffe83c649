package sys.storage.raft.server.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;

/**
 * The lease renewals of one client. Renewals are answered in order, and a failure ends the stream.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {

  /** The most renewals in progress. The client must wait with further ones. */
  private static final int WINDOW = 16;

  private final ServerCallStreamObserver<LeaseKeepAliveResponse> out;
  private final Function<LeaseKeepAliveRequest, CompletableFuture<LeaseKeepAliveResponse>> renew;

  /**
   * Completes once the latest renewal's response has been sent. The next response waits for this
   * future, which keeps the responses in order.
   */
  private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

  KeepAliveStream(
      ServerCallStreamObserver<LeaseKeepAliveResponse> out,
      Function<LeaseKeepAliveRequest, CompletableFuture<LeaseKeepAliveResponse>> renew) {
    this.out = out;
    this.renew = renew;
    out.disableAutoRequest();
    out.request(WINDOW);
  }

  @Override
  public void onNext(LeaseKeepAliveRequest request) {
    // Keep only the id, because unknown fields can make a request large.
    CompletableFuture<LeaseKeepAliveResponse> answer =
        renew.apply(LeaseKeepAliveRequest.newBuilder().setID(request.getID()).build());
    last =
        last.thenCompose(_ -> answer)
            .handle((found, failure) -> {
              if (failure == null) {
                out.onNext(found);
                out.request(1);
                return true;
              }
              out.onError(EtcdErrors.of(failure));
              throw EtcdErrors.of(failure);
            });
  }

  @Override
  public void onError(Throwable gone) {
    // The client has disconnected, so there is nothing left to do.
  }

  @Override
  public void onCompleted() {
    var _ = last.thenAccept(_ -> out.onCompleted());
  }
}
