package sys.storage.raft.server.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sends a stream of responses no faster than the client reads them. Only one thread may send. */
final class FlowControlledSender<A> {

  private final ServerCallStreamObserver<A> out;
  private final Semaphore ready = new Semaphore(0);

  /** Must be called before the service method returns. */
  FlowControlledSender(ServerCallStreamObserver<A> out) {
    this.out = out;
    out.setOnReadyHandler(ready::release);
  }

  /**
   * Waits until the client has read most of what was sent.
   *
   * @throws io.grpc.StatusRuntimeException if the client has disconnected
   */
  void awaitReady() throws InterruptedException {
    while (!out.isReady()) {
      if (out.isCancelled()) {
        throw EtcdErrors.timedOut();
      }
      var _ = ready.tryAcquire(1, TimeUnit.SECONDS);
    }
  }

  void send(A answer) {
    out.onNext(answer);
  }

  void end() {
    out.onCompleted();
  }
}
