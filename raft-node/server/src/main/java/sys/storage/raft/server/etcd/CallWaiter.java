package sys.storage.raft.server.etcd;

import io.grpc.Context;
import io.grpc.Status;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Lets the thread of a call wait without a time limit, for as long as the call's client waits. */
final class CallWaiter {

  private static final long RETRY_MILLIS = 100;

  private final Semaphore signals = new Semaphore(0);
  private volatile boolean cancelled;
  private volatile boolean sentAway;

  private CallWaiter() {}

  /** Must be called before the service method returns. */
  static CallWaiter ofCurrentCall() {
    var waiter = new CallWaiter();
    Context.current().addListener(_ -> waiter.cancel(), Runnable::run);
    return waiter;
  }

  private void cancel() {
    cancelled = true;
    signal();
  }

  /** Makes {@link #await} fail, because the member stops. A call that need not wait finishes. */
  void sendAway() {
    sentAway = true;
    signal();
  }

  /** Ends the current or the next {@link #await}. Never blocks. */
  void signal() {
    signals.release();
  }

  /** Waits for a signal. This and the following methods throw once the call has ended. */
  void await() throws InterruptedException {
    requireClient();
    if (sentAway) {
      throw EtcdErrors.stopped();
    }
    signals.acquire();
    requireClient();
  }

  void requireClient() {
    if (cancelled) {
      throw Status.CANCELLED.asRuntimeException();
    }
  }

  /** Repeats an idempotent request while the cluster has no quorum or is overloaded. */
  <T> T persistently(Supplier<T> request) throws InterruptedException {
    while (true) {
      try {
        return request.get();
      } catch (RuntimeException failure) {
        if (!EtcdErrors.isTransient(failure)) {
          throw failure;
        }
      }
      Thread.sleep(RETRY_MILLIS);
      requireClient();
    }
  }
}
