package sys.storage.raft.node.etcd;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
import sys.storage.raft.node.lease.RenewalResult;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.member.RaftNode;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.member.UncaughtErrors;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.auth.PermissionChecker.Use;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.EtcdCommand.Kind;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.state.command.EtcdFailure.Reason;
import sys.storage.raft.node.state.command.Key;

/** Serves the lease RPCs, and revokes leases that no client renews. */
final class LeaseService extends LeaseGrpc.LeaseImplBase implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(LeaseService.class);

  /**
   * The minimum TTL. A shorter lease could run out during a Raft election, when no leader can renew
   * it.
   */
  private static final long SHORTEST_SECONDS = 2;

  private static final long LONGEST_SECONDS = 9_000_000_000L;
  private static final int MAX_KEYS_TOLD = 100_000;

  private final RaftNode node;
  private final KeyValueState state;
  private final EtcdRequestRouter leader;
  private final CallerAuthenticator credentials;
  private final Lessor lessor = new Lessor(new Replicated(), System::nanoTime);
  private final Thread looking;

  LeaseService(
      RaftNode node,
      KeyValueState state,
      EtcdRequestRouter leader,
      CallerAuthenticator credentials) {
    this.node = node;
    this.state = state;
    this.leader = leader;
    this.credentials = credentials;
    this.looking = Thread.ofVirtual().name("leases").start(UncaughtErrors.reporting(this::watch));
  }

  private void watch() {
    try {
      while (true) {
        TimeUnit.NANOSECONDS.sleep(Lessor.LOOK_NANOS);
        node.member().ifPresent(lessor::look);
      }
    } catch (InterruptedException e) {
      // The port is closing.
    }
  }

  /**
   * Lets the {@link Lessor}, which tracks lease expiry, read the state machine's leases and revoke
   * them through the Raft log.
   */
  private final class Replicated implements Lessor.Leases {

    @Override
    public SortedMap<Long, Long> granted() {
      return state.leases();
    }

    @Override
    public OptionalLong secondsOf(long id) {
      return state.secondsOfLease(id);
    }

    @Override
    public CompletableFuture<?> revoke(RaftMember member, long id) {
      var request = LeaseRevokeRequest.newBuilder().setID(id).build();
      return leader
          .executeForCluster(member, Kind.LEASE_REVOKE, request, LeaseRevokeResponse.parser())
          .thenAccept(_ -> log.debug("lease {} has ended", Long.toHexString(id)));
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
    LeaseGrantRequest whole =
        request.toBuilder()
            .setTTL(Math.max(SHORTEST_SECONDS, request.getTTL()))
            .setID(
                request.getID() == 0
                    ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE)
                    : request.getID())
            .build();
    return leader.ask(
        LeaseGrpc.getLeaseGrantMethod(),
        whole,
        (member, asked) ->
            lessor.grant(
                asked.getID(),
                leader.prepare(member, Kind.LEASE_GRANT, asked, LeaseGrantResponse.parser())));
  }

  @Override
  public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> out) {
    leader.answer(LeaseGrpc.getLeaseRevokeMethod(), request, out, this::revoke);
  }

  /**
   * Revokes a lease. A lease with very many keys takes several commands, each with its own
   * revision.
   */
  private CompletableFuture<LeaseRevokeResponse> revoke(
      RaftMember member, LeaseRevokeRequest request) {
    return leader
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
    return new KeepAliveStream(out, this::renew);
  }

  private CompletableFuture<LeaseKeepAliveResponse> renew(LeaseKeepAliveRequest request) {
    return leader.ask(
        LeaseGrpc.getLeaseKeepAliveMethod(),
        request,
        (member, asked) -> {
          check(caller -> state.requireKeysOfLease(Use.WRITE, caller, asked.getID()));
          return lessor
              .renew(member, asked.getID())
              .thenApply(renewal -> renewed(member, asked.getID(), renewal));
        });
  }

  /** Checks a caller's permissions. */
  @FunctionalInterface
  private interface Check {
    void of(Caller caller) throws EtcdFailure;
  }

  private void check(Check rights) {
    if (state.rights().areChecked()) {
      try {
        rights.of(credentials.caller());
      } catch (EtcdFailure refused) {
        throw EtcdErrors.of(refused);
      }
    }
  }

  private static LeaseKeepAliveResponse renewed(RaftMember member, long id, RenewalResult renewal) {
    // A standby cluster refuses renewals. The primary cluster would not learn of the renewal, and
    // would revoke the lease anyway.
    Optional<RetryableRefusal> refusal = member.admission().readRefusal();
    if (refusal.isPresent()) {
      throw EtcdErrors.of(refusal.get());
    }
    return LeaseKeepAliveResponse.newBuilder()
        .setHeader(ResponseHeaders.of(member))
        .setID(id)
        .setTTL(
            switch (renewal) {
              case RenewalResult.Renewed(long seconds) -> seconds;
              case RenewalResult.Over() -> 0;
              case RenewalResult.NotLeading() -> throw EtcdErrors.noLeader();
            })
        .build();
  }

  @Override
  public void leaseTimeToLive(
      LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> out) {
    leader.answer(
        LeaseGrpc.getLeaseTimeToLiveMethod(),
        request,
        out,
        (member, asked) -> {
          check(
              caller -> {
                state.rights().requireUser(caller);
                if (asked.getKeys()) {
                  state.requireKeysOfLease(Use.READ, caller, asked.getID());
                }
              });
          return member
              .readable(false)
              .thenApply(
                  result -> {
                    if (result instanceof RetryableRefusal notNow) {
                      throw EtcdErrors.of(notNow);
                    }
                    return timeToLive(member, asked);
                  });
        });
  }

  private LeaseTimeToLiveResponse timeToLive(RaftMember member, LeaseTimeToLiveRequest request) {
    long id = request.getID();
    var response =
        LeaseTimeToLiveResponse.newBuilder().setHeader(ResponseHeaders.of(member)).setID(id);
    OptionalLong granted = state.secondsOfLease(id);
    if (granted.isEmpty()) {
      return response.setTTL(-1).build();
    }
    long seconds = granted.getAsLong();
    if (request.getKeys()) {
      for (Key key : state.keysOfLease(id, MAX_KEYS_TOLD)) {
        response.addKeys(ByteString.copyFrom(key.bytes()));
      }
    }
    return response.setGrantedTTL(seconds).setTTL(lessor.secondsLeft(id).orElse(seconds)).build();
  }

  @Override
  public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> out) {
    leader.answer(
        LeaseGrpc.getLeaseLeasesMethod(),
        request,
        out,
        (member, _) -> {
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
        });
  }

  @Override
  public void close() {
    looking.interrupt();
  }
}
