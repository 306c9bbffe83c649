package sys.storage.raft.server.etcd;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** Runs the calls of the Lock and Election services, and reports their failures as etcd does. */
final class CoordinationCalls {

  private CoordinationCalls() {}

  /** Computes the response of a call that may wait for other clients. */
  @FunctionalInterface
  interface Wait<A> {
    A until(CallWaiter waiter) throws InterruptedException;
  }

  static <A> void answer(StreamObserver<A> out, Supplier<A> response) {
    BlockingCallRunner.start(
        (ServerCallStreamObserver<A>) out, translating(() -> respond(out, response.get())));
  }

  static <A> void answerAfter(StreamObserver<A> out, Wait<A> wait) {
    CallWaiter waiter = CallWaiter.ofCurrentCall();
    startLong(out, () -> respond(out, wait.until(waiter)));
  }

  static void startLong(StreamObserver<?> out, BlockingCallRunner.Work work) {
    BlockingCallRunner.startLong((ServerCallStreamObserver<?>) out, translating(work));
  }

  private static <A> void respond(StreamObserver<A> out, A response) {
    out.onNext(response);
    out.onCompleted();
  }

  private static BlockingCallRunner.Work translating(BlockingCallRunner.Work work) {
    return () -> {
      try {
        work.run();
      } catch (RuntimeException failure) {
        throw EtcdErrors.ofCoordination(failure);
      }
    };
  }
}
