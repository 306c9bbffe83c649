package sys.storage.raft.server.etcd;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.Executor;
import sys.storage.raft.engine.member.UncaughtErrors;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/** Runs calls that block, each on its own thread. */
final class BlockingCallRunner {

  private BlockingCallRunner() {}

  /** Returns an executor whose tasks may block, and which run in the current call's context. */
  static Executor threads() {
    return Context.current().fixedContextExecutor(Thread::startVirtualThread);
  }

  /** The work that answers a call. */
  @FunctionalInterface
  interface Work {
    void run() throws InterruptedException;
  }

  /** Like {@link #start}, for work that may wait for a long time. */
  static void startLong(ServerCallStreamObserver<?> out, Work work) {
    CallMemory.current().stayOpen();
    var _ = CallMemory.current().chargeThread();
    start(out, work);
  }

  /** Starts the work on a new thread. An exception becomes the call's error status. */
  static void start(ServerCallStreamObserver<?> out, Work work) {
    // Set an empty cancel handler, because without one gRPC throws an exception when a response is
    // sent to a client that has disconnected.
    out.setOnCancelHandler(() -> {});
    detach(() -> {
      try {
        work.run();
      } catch (RuntimeException e) {
        if (!out.isCancelled()) {
          out.onError(EtcdErrors.of(e));
        }
      }
    });
  }

  /**
   * Starts work that outlives the current call, with the call's credentials and with memory of its
   * own. The work may still have to clean up for its client, for example by leaving a lock queue.
   */
  static void detach(Work work) {
    var memory = new CallMemory(CallMemory.current().account(), CallMemory.current().holder());
    Runnable run =
        () -> {
          try (memory) {
            work.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    Context context = memory.addTo(Context.current().fork());
    Thread.ofVirtual().name("etcd-call").start(UncaughtErrors.reporting(context.wrap(run)));
  }
}
