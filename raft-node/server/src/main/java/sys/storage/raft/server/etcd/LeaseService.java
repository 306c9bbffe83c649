package sys.storage.raft.server.etcd;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import sys.storage.raft.client.settings.FeatureLevel;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.EtcdFailure.Reason;
import sys.storage.raft.engine.state.read.ReadableLeases;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.engine.store.query.LeaderQuery;
import sys.storage.raft.engine.store.query.QueryRequest;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrantResponse;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.LeaseLeasesRequest;
import sys.storage.raft.etcd.api.LeaseLeasesResponse;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseRevokeResponse;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveResponse;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/** Serves the lease RPCs. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {

  /**
   * The minimum TTL. A shorter lease could run out during a Raft election, when no leader can renew
   * it.
   */
  private static final long SHORTEST_SECONDS = 2;

  private static final long LONGEST_SECONDS = 9_000_000_000L;

  /** The heap that one lease takes while the list of all leases is built. */
  private static final int LISTED_LEASE_BYTES = 128;

  private final ReadableLeases state;
  private final EtcdRequestRouter router;
  private final CallerAuthenticator authenticator;
  private final Store store;
  private final CommandSubmitter commands;
  private final Executor eventLoop;
  private final long mostLeases;

  /**
   * @param eventLoop the thread that reads the clients' requests
   */
  LeaseService(
      ReadableLeases state,
      EtcdRequestRouter router,
      CommandSubmitter commands,
      Store store,
      CallerAuthenticator authenticator,
      MemoryAccount account,
      Executor eventLoop) {
    this.mostLeases = account.limits().leases();
    this.store = store;
    this.state = state;
    this.router = router;
    this.commands = commands;
    this.authenticator = authenticator;
    this.eventLoop = eventLoop;
  }

  @Override
  public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> out) {
    if (request.getTTL() > LONGEST_SECONDS) {
      out.onError(EtcdErrors.of(new EtcdFailure(Reason.LEASE_TOO_LONG)));
      return;
    }
    EtcdRequestRouter.respond(grant(request), out);
  }

  /** Grants a lease, with a random id if the request specifies none. */
  CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request) {
    LeaseGrantRequest whole =
        request.toBuilder()
            .setTTL(Math.max(SHORTEST_SECONDS, request.getTTL()))
            .setID(
                request.getID() == 0
                    ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)
                    : request.getID())
            .build();
    return commands.grant(whole, mostLeases);
  }

  @Override
  public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> out) {
    EtcdRequestRouter.respond(revoke(request), out);
  }

  /**
   * Revokes a lease. Until all members have been upgraded from 0.6.0, a large lease takes several
   * commands.
   */
  private CompletableFuture<LeaseRevokeResponse> revoke(LeaseRevokeRequest request) {
    return commands
        .submit(Kind.LEASE_REVOKE, request, ReplyDecoder.parsing(LeaseRevokeResponse.parser()))
        .thenComposeAsync(
            answer ->
                state.secondsOfLease(request.getID()).isPresent()
                    ? revoke(request)
                    : CompletableFuture.completedFuture(answer),
            Context.current().fixedContextExecutor(Runnable::run));
  }

  @Override
  public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
      StreamObserver<LeaseKeepAliveResponse> out) {
    return new KeepAliveStream((ServerCallStreamObserver<LeaseKeepAliveResponse>) out, this::renew);
  }

  private CompletableFuture<LeaseKeepAliveResponse> renew(LeaseKeepAliveRequest request) {
    return router.run((member, _) ->
        ReplyDecoder.parsing(LeaseKeepAliveResponse.parser())
            .responseOf(member, store.renew(authenticator.caller(), request.getID(), eventLoop)));
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> out) {
    var query = new LeaderQuery.LeaseTimeToLive(request.getID(), request.getKeys());
    CallMemory memory = CallMemory.current();
    long room = LeaderQuery.LeaseTimeToLive.MAX_KEY_BYTES;
    Supplier<CompletableFuture<EncodedResponse>> withRoom =
        () -> memory.withRoomFor(room, () -> askLeader(query, room));
    // Most leases have few keys, and room for the largest answer would let few calls run at once.
    // A leader of 0.6.0 would send that answer even without room.
    int level = store.node().view().map(MemberView::featureLevel).orElse(0);
    CompletableFuture<EncodedResponse> answer =
        request.getKeys() && !FeatureLevel.SMALL_LEASE_ANSWERS.isActiveAt(level)
            ? withRoom.get()
            : askLeader(query, 0)
                .exceptionallyComposeAsync(
                    failure ->
                        EtcdErrors.isFor(failure, Reason.RESPONSE_TOO_LARGE)
                            ? withRoom.get()
                            : CompletableFuture.failedFuture(failure),
                    Context.current().fixedContextExecutor(Runnable::run));
    EncodedResponse.respond(
        answer.exceptionallyCompose(failure -> CompletableFuture.failedFuture(withRemedy(failure))),
        out);
  }

  private static Throwable withRemedy(Throwable failure) {
    return EtcdErrors.isFor(failure, Reason.RESPONSE_TOO_LARGE)
        ? Status.RESOURCE_EXHAUSTED
            .withDescription("etcdserver: the keys of this lease exceed 16 MiB: ask without keys")
            .asRuntimeException()
        : failure;
  }

  @Override
  public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> out) {
    long room = (long) state.leaseCount() * LISTED_LEASE_BYTES;
    EncodedResponse.respond(CallMemory.current().withRoomFor(room, () -> list(room)), out);
  }

  /** Only the leader knows the order. Without a leader, this member answers itself, as in etcd. */
  private CompletableFuture<EncodedResponse> list(long room) {
    MemberView self = store.node().view().orElseThrow(EtcdErrors::noLeader);
    if (self.status().leader().isEmpty()) {
      return listHere(self, room);
    }
    return askLeader(new LeaderQuery.LeaseList(), room)
        .exceptionallyComposeAsync(
            failure ->
                EtcdErrors.isUnavailable(failure)
                    ? listHere(self, room)
                    : CompletableFuture.failedFuture(failure),
            BlockingCallRunner.threads());
  }

  private CompletableFuture<EncodedResponse> listHere(MemberView self, long room) {
    try {
      return ReplyDecoder.keepingEncoded()
          .responseOf(self, store.queryHere(encode(new LeaderQuery.LeaseList(), room)));
    } catch (EtcdFailure refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private CompletableFuture<EncodedResponse> askLeader(LeaderQuery query, long room) {
    return router.run((member, _) ->
        ReplyDecoder.keepingEncoded()
            .responseOf(member, store.query(encode(query, room), eventLoop)));
  }

  private byte[] encode(LeaderQuery query, long room) throws EtcdFailure {
    return new QueryRequest(authenticator.caller(), query, room).encode();
  }
}
