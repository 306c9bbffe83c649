package sys.storage.raft.node.etcd;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;

/**
 * The lease renewals of one client. Renewals are answered in order, and a failure ends the stream.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {

  private final StreamObserver<LeaseKeepAliveResponse> out;
  private final Function<LeaseKeepAliveRequest, CompletableFuture<LeaseKeepAliveResponse>> renew;

  /**
   * Completes once the latest renewal's response has been sent. The next response waits for this
   * future, which keeps the responses in order.
   */
  private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

  KeepAliveStream(
      StreamObserver<LeaseKeepAliveResponse> out,
      Function<LeaseKeepAliveRequest, CompletableFuture<LeaseKeepAliveResponse>> renew) {
    this.out = out;
    this.renew = renew;
  }

  @Override
  public void onNext(LeaseKeepAliveRequest request) {
    CompletableFuture<LeaseKeepAliveResponse> answer = renew.apply(request);
    last =
        last.thenCompose(_ -> answer)
            .handle(
                (found, failure) -> {
                  if (failure == null) {
                    out.onNext(found);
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
    var unused = last.thenAccept(_ -> out.onCompleted());
  }
}
