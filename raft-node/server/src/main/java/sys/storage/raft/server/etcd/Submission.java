package sys.storage.raft.server.etcd;

import com.google.protobuf.MessageLite;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.store.Route;
import sys.storage.raft.engine.store.Store;

/** A call's command on its way to the store. Each attempt checks its caller again. */
record Submission<A>(
    Store store,
    CallerAuthenticator authenticator,
    Executor eventLoop,
    EtcdCommand.Kind kind,
    MessageLite request,
    ReplyDecoder<A> decoder)
    implements EtcdRequestRouter.Attempt<A> {

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // thenCompose unwraps the nested future.
  public CompletableFuture<A> run(MemberView member, Route route) throws EtcdFailure {
    byte[] encoded = authenticator.named(authenticator.caller(), EtcdCommand.encode(kind, request));
    // An error is unwrapped last, so that a follower first executes a failed command too.
    return store
        .execute(
            route,
            encoded,
            Store.WhenBehind.FAIL,
            eventLoop,
            result -> decoder.responseOf(ResponseHeaders.withoutRevision(member), result))
        .thenCompose(response -> response);
  }
}
