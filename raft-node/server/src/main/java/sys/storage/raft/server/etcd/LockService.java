package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.LockRequest;
import sys.storage.raft.etcd.api.LockResponse;
import sys.storage.raft.etcd.api.UnlockRequest;
import sys.storage.raft.etcd.api.UnlockResponse;

/** Distributed locks. The first client in a {@link LockQueue} holds the lock. */
final class LockService extends LockGrpc.LockImplBase {

  private final LockQueue queue;
  private final QueueKeys keys;

  LockService(LockQueue queue, QueueKeys keys) {
    this.queue = queue;
    this.keys = keys;
  }

  @Override
  public void lock(LockRequest request, StreamObserver<LockResponse> out) {
    CoordinationCalls.answerAfter(
        out,
        waiter -> {
          LockQueue.Turn turn =
              queue.awaitTurn(request.getName(), request.getLease(), ByteString.EMPTY, waiter);
          return LockResponse.newBuilder()
              .setHeader(turn.header())
              .setKey(turn.entry().key())
              .build();
        });
  }

  @Override
  public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> out) {
    CoordinationCalls.answer(
        out, () -> UnlockResponse.newBuilder().setHeader(keys.remove(request.getKey())).build());
  }
}
