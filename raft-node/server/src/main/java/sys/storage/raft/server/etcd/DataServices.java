package sys.storage.raft.server.etcd;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcdlink.EtcdOnlyCalls;

/** The services for keys, leases and watches, and the parts that all other services share. */
final class DataServices {

  final LocalMember self;
  final CallerAuthenticator authenticator;
  final CommandSubmitter commands;
  final LinearizableQueryExecutor queries;
  final KvService keys;
  final LeaseService leases;
  final WatchService watches;
  final LeaderRequirement leaderRequirement;
  final TrustRequirement trustRequirement;
  private final ReadableState state;
  private final EtcdIssuedTokens etcdTokens;

  /**
   * @param eventLoop the thread that reads the clients' requests
   */
  DataServices(
      ReadableState state,
      Store store,
      CallerAuthenticator authenticator,
      EtcdPort.Options options,
      Executor eventLoop) {
    MemoryAccount account = store.account();
    this.state = state;
    this.authenticator = authenticator;
    self = new LocalMember(store.node());
    var router = new EtcdRequestRouter(store);
    commands = new CommandSubmitter(store, router, authenticator, eventLoop);
    queries = new LinearizableQueryExecutor(self, state, router, store, authenticator, eventLoop);
    keys = new KvService(state, self, commands, queries, authenticator, options.maxTxnOperations());
    leases = new LeaseService(state, router, commands, store, authenticator, account, eventLoop);
    watches = new WatchService(state, self, authenticator, account, options.progressInterval());
    etcdTokens = new EtcdIssuedTokens(state);
    leaderRequirement = new LeaderRequirement(self);
    trustRequirement = new TrustRequirement(store.node());
  }

  /** Returns these services and the given ones, each behind the checks that every call passes. */
  List<ServerServiceDefinition> guardedWith(BindableService... others) {
    return Stream.concat(Stream.of(keys, leases, watches), Stream.of(others))
        .map(service ->
            ServerInterceptors.intercept(
                service,
                new AuthorizationInterceptor(state, authenticator),
                authenticator,
                etcdTokens,
                leaderRequirement,
                trustRequirement,
                new EtcdOnlyCalls(state))) // The last interceptor runs first.
        .toList();
  }
}
