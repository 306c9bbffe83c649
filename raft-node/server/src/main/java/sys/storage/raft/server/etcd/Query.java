package sys.storage.raft.server.etcd;

import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import sys.storage.raft.engine.member.MemberView;

/** Finds an answer in the state of a member. */
@FunctionalInterface
interface Query<Q, A> {

  /** Returns the answer. May block. */
  A at(MemberView member, Q request);

  /** Returns the answer if that is quick, and needs no waiting. An event loop may call this. */
  default Optional<A> atOnce(MemberView member, Q request) {
    return Optional.empty();
  }

  /** Answers without blocking. A thread costs more than a small read, so it is the last resort. */
  default CompletableFuture<A> answer(MemberView member, Q request) {
    try {
      return atOnce(member, request)
          .map(CompletableFuture::completedFuture)
          .orElseGet(() ->
              CompletableFuture.supplyAsync(
                  () -> at(member, request), BlockingCallRunner.threads()));
    } catch (StatusRuntimeException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }
}
