package sys.storage.raft.node.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrantResponse;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.LeaseLeasesRequest;
import sys.storage.raft.etcd.api.LeaseLeasesResponse;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseRevokeResponse;
import sys.storage.raft.etcd.api.LeaseStatus;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveResponse;
import sys.storage.raft.node.lease.Lessor;
import sys.storage.raft.node.lease.MemberLeases;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.member.UncaughtErrors;
import sys.storage.raft.node.memory.MemoryAccount;
import sys.storage.raft.node.memory.MemoryPool.Reservation;
import sys.storage.raft.node.memory.Payload;
import sys.storage.raft.node.memory.ProcessLimits;
import sys.storage.raft.node.memory.Share;
import sys.storage.raft.node.rpc.CallMemory;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.auth.PermissionChecker.Use;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdCommand.Kind;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;
import sys.storage.raft.node.state.command.Key;
import sys.storage.raft.node.store.Store;

/** Serves the lease RPCs, and revokes leases that no client renews. */
final class LeaseService extends LeaseGrpc.LeaseImplBase implements AutoCloseable {

  /**
   * The minimum TTL. A shorter lease could run out during a Raft election, when no leader can renew
   * it.
   */
  private static final long SHORTEST_SECONDS = 2;

  private static final long LONGEST_SECONDS = 9_000_000_000L;
  private static final int MAX_KEYS_TOLD = 100_000;
  private static final int MAX_KEY_BYTES_TOLD = 16 << 20;
  private static final int KEYS_PER_READ = 256;

  /** The heap that one lease takes while the list of all leases is built. */
  private static final int LISTED_LEASE_BYTES = 128;

  private static final MethodDescriptor<LeaseTimeToLiveRequest, EncodedResponse> TIME_TO_LIVE =
      EncodedResponse.forwarding(LeaseGrpc.getLeaseTimeToLiveMethod());

  private final KeyValueState state;
  private final EtcdRequestRouter router;
  private final CallerAuthenticator authenticator;
  private final Store store;
  private final MemberLeases leases;
  private final Lessor lessor;
  private final LeaseRenewer renewer;
  private final long mostLeases;
  private final Reservation leaseMemory;
  private final Thread looking;

  LeaseService(
      MemberLeases leases,
      KeyValueState state,
      EtcdRequestRouter router,
      Store store,
      CallerAuthenticator authenticator,
      MemoryAccount account) {
    this.mostLeases = account.limits().leases();
    this.leaseMemory = account.newReservation(Share.CONNECTIONS);
    this.store = store;
    this.leases = leases;
    this.lessor = leases.lessor();
    this.state = state;
    this.router = router;
    this.authenticator = authenticator;
    this.renewer = new LeaseRenewer(state, leases, router, store, authenticator);
    store.answerRenewals(renewer::renewForwarded);
    this.looking = Thread.ofVirtual().name("leases").start(UncaughtErrors.reporting(this::watch));
  }

  private void watch() {
    try {
      while (true) {
        TimeUnit.NANOSECONDS.sleep(Lessor.LOOK_NANOS);
        leases.revokeExpired();
        leaseMemory.setTo(Math.min(state.leaseCount(), mostLeases) * ProcessLimits.LEASE_BYTES);
      }
    } catch (InterruptedException e) {
      // The port is closing.
    }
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
    if (state.leaseCount() >= mostLeases) {
      return CompletableFuture.failedFuture(
          EtcdErrors.tooManyRequests(
              "%d leases exist, which is the limit for this heap: reuse leases, or give the members more memory"
                  .formatted(mostLeases)));
    }
    LeaseGrantRequest whole =
        request.toBuilder()
            .setTTL(Math.max(SHORTEST_SECONDS, request.getTTL()))
            .setID(
                request.getID() == 0
                    ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)
                    : request.getID())
            .build();
    return router.ask(
        LeaseGrpc.getLeaseGrantMethod(),
        whole,
        (member, asked) ->
            lessor.grant(
                asked.getID(),
                router.prepare(member, Kind.LEASE_GRANT, asked, LeaseGrantResponse.parser())));
  }

  @Override
  public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> out) {
    router.answer(LeaseGrpc.getLeaseRevokeMethod(), request, out, this::revoke);
  }

  /**
   * Revokes a lease. A lease with more data than one command may delete takes several commands,
   * each with its own revision.
   */
  private CompletableFuture<LeaseRevokeResponse> revoke(
      MemberView member, LeaseRevokeRequest request) {
    return router
        .execute(member, Kind.LEASE_REVOKE, request, LeaseRevokeResponse.parser())
        .thenComposeAsync(
            answer ->
                state.secondsOfLease(request.getID()).isPresent()
                    ? revoke(member, request)
                    : CompletableFuture.completedFuture(answer),
            Context.current().fixedContextExecutor(Runnable::run));
  }

  @Override
  public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
      StreamObserver<LeaseKeepAliveResponse> out) {
    return new KeepAliveStream(
        (ServerCallStreamObserver<LeaseKeepAliveResponse>) out, renewer::renew);
  }

  /** Checks a caller's permissions. */
  @FunctionalInterface
  private interface Check {
    void of(Caller caller) throws EtcdFailure;
  }

  private void check(Check rights) {
    if (state.rights().areChecked()) {
      try {
        rights.of(authenticator.caller());
      } catch (EtcdFailure refused) {
        throw EtcdErrors.of(refused);
      }
    }
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> out) {
    EncodedResponse.respond(
        CallMemory.current()
            .withRoomFor(
                request.getKeys() ? MAX_KEY_BYTES_TOLD : 0,
                () -> router.ask(TIME_TO_LIVE, request, this::timeToLive)),
        out);
  }

  private CompletableFuture<EncodedResponse> timeToLive(
      MemberView member, LeaseTimeToLiveRequest request) {
    check(
        caller -> {
          state.rights().requireUser(caller);
          if (request.getKeys()) {
            state.requireKeysOfLease(Use.READ, caller, request.getID());
          }
        });
    return store
        .local()
        .readable(false, Runnable::run)
        .thenApplyAsync(
            result -> {
              if (result instanceof RetryableRefusal notNow) {
                throw EtcdErrors.of(notNow);
              }
              CallMemory memory = CallMemory.current();
              Payload body = memory.account().hold(describe(request).toByteArray(), 0);
              return new EncodedResponse(ResponseHeaders.of(member), memory.own(body));
            },
            BlockingCallRunner.threads());
  }

  private LeaseTimeToLiveResponse describe(LeaseTimeToLiveRequest request) {
    long id = request.getID();
    var response = LeaseTimeToLiveResponse.newBuilder().setID(id);
    OptionalLong granted = state.secondsOfLease(id);
    if (granted.isEmpty()) {
      return response.setTTL(-1).build();
    }
    long seconds = granted.getAsLong();
    if (request.getKeys()) {
      addKeys(id, response);
    }
    return response.setGrantedTTL(seconds).setTTL(lessor.secondsLeft(id).orElse(seconds)).build();
  }

  private void addKeys(long id, LeaseTimeToLiveResponse.Builder response) {
    long bytes = 0;
    List<Key> keys = state.keysOfLease(id, Optional.empty(), KEYS_PER_READ);
    while (!keys.isEmpty() && response.getKeysCount() < MAX_KEYS_TOLD) {
      for (Key key :
          keys.subList(0, Math.min(keys.size(), MAX_KEYS_TOLD - response.getKeysCount()))) {
        response.addKeys(ByteString.copyFrom(key.bytes()));
        bytes += key.bytes().length;
      }
      if (bytes > MAX_KEY_BYTES_TOLD) {
        throw Status.RESOURCE_EXHAUSTED
            .withDescription("etcdserver: the keys of this lease exceed 16 MiB: ask without keys")
            .asRuntimeException();
      }
      keys = state.keysOfLease(id, Optional.of(keys.getLast()), KEYS_PER_READ);
    }
  }

  @Override
  public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> out) {
    EtcdRequestRouter.respond(
        CallMemory.current()
            .withRoomFor((long) state.leaseCount() * LISTED_LEASE_BYTES, () -> list(request)),
        out);
  }

  /** Only the leader knows the order. Without a leader, this member answers itself, as in etcd. */
  private CompletableFuture<LeaseLeasesResponse> list(LeaseLeasesRequest request) {
    MemberView self = store.node().view().orElseThrow(EtcdErrors::noLeader);
    if (self.status().leader().isEmpty()) {
      return list(self);
    }
    return router
        .ask(LeaseGrpc.getLeaseLeasesMethod(), request, (member, _) -> list(member))
        .exceptionallyComposeAsync(
            failure ->
                EtcdErrors.isUnavailable(failure)
                    ? list(self)
                    : CompletableFuture.failedFuture(failure),
            BlockingCallRunner.threads());
  }

  private CompletableFuture<LeaseLeasesResponse> list(MemberView member) {
    check(
        caller -> {
          state.rights().requireUser(caller);
          for (long id : state.leases().keySet()) {
            state.requireKeysOfLease(Use.READ, caller, id);
          }
        });
    var response = LeaseLeasesResponse.newBuilder().setHeader(ResponseHeaders.of(member));
    lessor
        .inOrderOfTheirEnds(state.leases().keySet())
        .forEach(id -> response.addLeases(LeaseStatus.newBuilder().setID(id)));
    return CompletableFuture.completedFuture(response.build());
  }

  @Override
  public void close() {
    looking.interrupt();
  }
}
