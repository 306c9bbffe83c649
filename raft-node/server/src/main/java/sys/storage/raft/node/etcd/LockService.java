package sys.storage.raft.node.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.LockRequest;
import sys.storage.raft.etcd.api.LockResponse;
import sys.storage.raft.etcd.api.UnlockRequest;
import sys.storage.raft.etcd.api.UnlockResponse;

/** Distributed locks. The first client in a {@link LockQueue} holds the lock. */
final class LockService extends LockGrpc.LockImplBase {

  private final LockQueue line;

  LockService(LockQueue line) {
    this.line = line;
  }

  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
    var out = (ServerCallStreamObserver<LockResponse>) observer;
    BlockingCallRunner.startLong(
        out,
        () -> {
          LockQueue.Entry place =
              line.enter(request.getName(), request.getLease(), ByteString.EMPTY);
          if (line.awaitTurn(request.getName(), place, out::isCancelled)) {
            out.onNext(
                LockResponse.newBuilder().setHeader(place.header()).setKey(place.key()).build());
            out.onCompleted();
          } else {
            var unused = line.leave(place.key());
            throw Status.ABORTED
                .withDescription("etcdserver: the lease ended before the lock was free")
                .asRuntimeException();
          }
        });
  }

  @Override
  public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
    var out = (ServerCallStreamObserver<UnlockResponse>) observer;
    BlockingCallRunner.start(
        out,
        () -> {
          out.onNext(UnlockResponse.newBuilder().setHeader(line.leave(request.getKey())).build());
          out.onCompleted();
        });
  }
}
