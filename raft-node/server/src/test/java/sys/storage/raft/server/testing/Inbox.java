package sys.storage.raft.server.testing;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Collects what a stream says. */
public final class Inbox<T> implements StreamObserver<T> {
  public final BlockingQueue<T> received = new LinkedBlockingQueue<>();

  @Override
  public void onNext(T value) {
    received.add(value);
  }

  @Override
  public void onError(Throwable end) {}

  @Override
  public void onCompleted() {}

  /** Waits for the next word. */
  public T next() throws InterruptedException {
    return received.take();
  }
}
