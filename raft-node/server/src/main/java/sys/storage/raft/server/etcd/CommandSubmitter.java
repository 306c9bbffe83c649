package sys.storage.raft.server.etcd;

import com.google.protobuf.MessageLite;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrantResponse;
import sys.storage.raft.etcd.api.LimitedGrantRequest;
import sys.storage.raft.server.etcd.rpc.ApiCall;

/** Turns a call into a command, and has the store execute it. Thread-safe and non-blocking. */
final class CommandSubmitter {
  private final Store store;
  private final EtcdRequestRouter router;
  private final CallerAuthenticator authenticator;
  private final Executor eventLoop;

  /**
   * @param eventLoop the thread that reads the clients' requests
   */
  CommandSubmitter(
      Store store,
      EtcdRequestRouter router,
      CallerAuthenticator authenticator,
      Executor eventLoop) {
    this.store = store;
    this.router = router;
    this.authenticator = authenticator;
    this.eventLoop = eventLoop;
  }

  /** Executes a command for the current caller. */
  <A> CompletableFuture<A> submit(
      EtcdCommand.Kind kind, MessageLite request, ReplyDecoder<A> decoder) {
    return prepare(kind, request, decoder).get();
  }

  /** Returns what {@link #submit} would do, for a call that may first have to wait for memory. */
  <A> Supplier<CompletableFuture<A>> prepare(
      EtcdCommand.Kind kind, MessageLite request, ReplyDecoder<A> decoder) {
    return () ->
        router.run(new Submission<>(store, authenticator, eventLoop, kind, request, decoder));
  }

  /** Grants a lease to the current caller, within a limit that all callers share. */
  CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request, long mostLeases) {
    var limited =
        LimitedGrantRequest.newBuilder()
            .setGrant(request)
            .setAddress(ApiCall.current().connection().address())
            .setMostLeases(mostLeases)
            .build();
    return submit(
        EtcdCommand.Kind.LIMITED_GRANT, limited, ReplyDecoder.parsing(LeaseGrantResponse.parser()));
  }
}
