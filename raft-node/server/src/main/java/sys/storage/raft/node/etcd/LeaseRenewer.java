package sys.storage.raft.node.etcd;

import com.google.common.primitives.Longs;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import sys.storage.raft.core.Role;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.node.lease.MemberLeases;
import sys.storage.raft.node.lease.RenewalResult;
import sys.storage.raft.node.member.CommandResult;
import sys.storage.raft.node.member.MemberView;
import sys.storage.raft.node.member.RetryableRefusal;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.auth.PermissionChecker.Use;
import sys.storage.raft.node.state.command.Caller;
import sys.storage.raft.node.state.command.CommandWithCaller;
import sys.storage.raft.node.state.command.EtcdCommand;
import sys.storage.raft.node.state.command.EtcdFailure;
import sys.storage.raft.node.store.Store;

/**
 * Renews leases at the leader. A follower sends its clients' renewals over the peer port, where
 * many of them share a frame and a confirmation of the leader. Thread-safe and non-blocking.
 */
final class LeaseRenewer {

  private final KeyValueState state;
  private final MemberLeases leases;
  private final EtcdRequestRouter router;
  private final Store store;
  private final CallerAuthenticator authenticator;

  LeaseRenewer(
      KeyValueState state,
      MemberLeases leases,
      EtcdRequestRouter router,
      Store store,
      CallerAuthenticator authenticator) {
    this.state = state;
    this.leases = leases;
    this.router = router;
    this.store = store;
    this.authenticator = authenticator;
  }

  /** Renews a lease for the current caller. */
  CompletableFuture<LeaseKeepAliveResponse> renew(LeaseKeepAliveRequest request) {
    return router.ask(
        LeaseGrpc.getLeaseKeepAliveMethod(), request, this::renew, store::forwardsRenewals);
  }

  private CompletableFuture<LeaseKeepAliveResponse> renew(
      MemberView member, LeaseKeepAliveRequest request) {
    Caller caller;
    try {
      caller = authenticator.caller();
    } catch (EtcdFailure refused) {
      return CompletableFuture.failedFuture(EtcdErrors.of(refused));
    }
    long id = request.getID();
    CompletableFuture<CommandResult> result =
        member.status().role() == Role.LEADER
            ? renewHere(member, caller, id, router.eventLoop())
            : store.renew(
                CommandWithCaller.encode(caller, Longs.toByteArray(id)), router.eventLoop());
    return result.thenApply(
        it -> EtcdRequestRouter.response(member, it, LeaseKeepAliveResponse.parser()));
  }

  /** Answers a renewal that another member has forwarded. */
  CompletableFuture<CommandResult> renewForwarded(
      MemberView member, byte[] renewal, Executor starter) {
    try {
      var named = CommandWithCaller.decode(ByteBuffer.wrap(renewal));
      return renewHere(member, named.caller(), named.command().getLong(), starter);
    } catch (IllegalArgumentException | BufferUnderflowException _) {
      return CompletableFuture.completedFuture(refusal(EtcdFailure.Reason.MALFORMED));
    }
  }

  private CompletableFuture<CommandResult> renewHere(
      MemberView member, Caller caller, long id, Executor starter) {
    // The thread that reads Raft's messages must not wait while a long command holds the state.
    Optional<Optional<CommandResult>> checked =
        state.rights().areChecked()
            ? state.readAtOnce(() -> Optional.of(denial(caller, id)))
            : Optional.of(Optional.empty());
    return checked.isPresent()
        ? renewUnless(checked.get(), member, id, starter)
        : CompletableFuture.supplyAsync(() -> denial(caller, id), Thread::startVirtualThread)
            .thenCompose(denial -> renewUnless(denial, member, id, Runnable::run));
  }

  private Optional<CommandResult> denial(Caller caller, long id) {
    try {
      state.requireKeysOfLease(Use.WRITE, caller, id);
      return Optional.empty();
    } catch (EtcdFailure refused) {
      return Optional.of(refusal(refused.reason()));
    }
  }

  private CompletableFuture<CommandResult> renewUnless(
      Optional<CommandResult> denial, MemberView member, long id, Executor starter) {
    return denial
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> leases.renew(id, starter).thenApply(it -> result(member, id, it)));
  }

  private static CommandResult refusal(EtcdFailure.Reason reason) {
    return new CommandResult.Executed(0, EtcdCommand.reply(reason));
  }

  private static CommandResult result(MemberView member, long id, RenewalResult renewal) {
    // A standby cluster refuses renewals. The primary cluster would not learn of the renewal, and
    // would revoke the lease anyway.
    Optional<RetryableRefusal> refusal = member.admission().readRefusal();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return switch (renewal) {
      case RenewalResult.Renewed(long seconds) -> renewed(member, id, seconds);
      case RenewalResult.Over() -> renewed(member, id, 0);
      case RenewalResult.NotLeading() ->
          new RetryableRefusal(
              RetryableRefusal.Why.NOT_LEADING, "no majority has confirmed the leader");
    };
  }

  private static CommandResult renewed(MemberView member, long id, long seconds) {
    var response =
        LeaseKeepAliveResponse.newBuilder()
            .setHeader(ResponseHeaders.of(member))
            .setID(id)
            .setTTL(seconds);
    return new CommandResult.Executed(0, EtcdCommand.reply(response.build()));
  }
}
