package sys.storage.raft.server.etcd;

import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.engine.store.query.LeaderQuery;
import sys.storage.raft.engine.store.query.QueryRequest;

/**
 * Answers linearizable queries: locally if this member can confirm that it is up to date, otherwise
 * with the leader's help.
 */
final class LinearizableQueryExecutor {
  private final LocalMember self;
  private final ReadableState state;
  private final EtcdRequestRouter router;
  private final Store store;
  private final CallerAuthenticator authenticator;
  private final Executor eventLoop;

  /**
   * @param eventLoop the thread that reads the clients' requests
   */
  LinearizableQueryExecutor(
      LocalMember self,
      ReadableState state,
      EtcdRequestRouter router,
      Store store,
      CallerAuthenticator authenticator,
      Executor eventLoop) {
    this.self = self;
    this.state = state;
    this.router = router;
    this.store = store;
    this.authenticator = authenticator;
    this.eventLoop = eventLoop;
  }

  /** Reads keys. The leader refuses to send a large response to a lagging member. */
  <Q> CompletableFuture<EncodedResponse> readKeys(Q request, KvQuery<Q> read) {
    var _ = self.present();
    return router.run((member, _) ->
        store.isBehind()
            ? ReplyDecoder.keepingEncoded()
                .responseOf(member, query(authenticator.caller(), read.forLeader(request)))
            : after(store.readable(false, eventLoop), () -> read.answer(member, request)));
  }

  /**
   * Answers a query about users, roles or members. A standby cluster refuses linearizable reads,
   * but users must still be able to log in there for serializable reads and watches. These queries
   * therefore wait only for this cluster's latest state, which may be behind that of the primary.
   */
  <Q, A> CompletableFuture<A> ask(Q request, Query<Q, A> look) {
    return askAsync(member -> look.answer(member, request));
  }

  /** Like {@link #ask}. The function runs on the event loop, so it must not block. */
  <A> CompletableFuture<A> askAsync(Function<MemberView, CompletableFuture<A>> answer) {
    var _ = self.present();
    return router.run((member, _) ->
        after(
            store.isBehind()
                ? query(Caller.ANONYMOUS, LeaderQuery.SameUsersAndMembers.as(member, state))
                : store.current(false),
            () -> answer.apply(member)));
  }

  private CompletableFuture<CommandResult> query(Caller caller, LeaderQuery query) {
    return store.query(new QueryRequest(caller, query, 0).encode());
  }

  private <A> CompletableFuture<A> after(
      CompletableFuture<?> confirmation, Supplier<CompletableFuture<A>> answer) {
    // The thread that confirms reads must stay free for the protocol.
    return confirmation.thenComposeAsync(
        result -> {
          if (result instanceof RetryableRefusal notNow) {
            throw EtcdErrors.of(notNow);
          }
          return answer.get();
        },
        Context.current().fixedContextExecutor(eventLoop));
  }
}
