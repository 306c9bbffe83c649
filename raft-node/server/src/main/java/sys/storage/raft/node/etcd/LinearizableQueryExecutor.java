package sys.storage.raft.node.etcd;

import io.grpc.Context;
import io.grpc.MethodDescriptor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.member.ReadResult;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.store.Store;

/**
 * Answers linearizable queries: locally if this member can confirm that it is up to date, otherwise
 * at the leader.
 */
final class LinearizableQueryExecutor {

  private final LocalMember self;
  private final EtcdRequestRouter router;
  private final Store store;
  private final Supplier<CompletableFuture<ReadResult>> confirmation;

  /**
   * @param confirmation returns a future that completes when this member's state is recent enough
   *     to answer a query, or when that cannot be confirmed
   */
  LinearizableQueryExecutor(
      LocalMember self,
      EtcdRequestRouter router,
      Store store,
      Supplier<CompletableFuture<ReadResult>> confirmation) {
    this.confirmation = confirmation;
    this.self = self;
    this.router = router;
    this.store = store;
  }

  <Q, A> CompletableFuture<A> ask(MethodDescriptor<Q, A> method, Q request, Query<Q, A> look) {
    MemberView member = self.present();
    EtcdRequestRouter.AtLeader<Q, A> fresh = (at, asked) -> answer(at, asked, look);
    // A forwarded request is meant for the leader, and must not be forwarded again.
    if (CallHeadersInterceptor.isForwarded() || !store.answersReads()) {
      return router.ask(method, request, fresh);
    }
    Executor inContext = Context.current().fixedContextExecutor(Runnable::run);
    return answer(member, request, look)
        .exceptionallyComposeAsync(
            failure ->
                EtcdErrors.isNotExecuted(failure)
                    ? router.ask(method, request, fresh)
                    : CompletableFuture.failedFuture(failure),
            inContext);
  }

  private <Q, A> CompletableFuture<A> answer(MemberView member, Q request, Query<Q, A> look) {
    // The thread that confirms reads must stay free for the protocol.
    return confirmation
        .get()
        .thenComposeAsync(
            result -> {
              if (result instanceof RetryableRefusal notNow) {
                throw EtcdErrors.of(notNow);
              }
              return look.answer(member, request);
            },
            Context.current().fixedContextExecutor(router.eventLoop()));
  }
}
