package sys.storage.raft.engine.store;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import sys.storage.raft.core.Role;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.CommandWithCaller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.store.lease.Lessor;
import sys.storage.raft.engine.store.lease.RenewalResult;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.ResponseHeader;

/**
 * Does the leader's part of a request. The leader's own clients and the other members reach the
 * same methods. Thread-safe and non-blocking.
 */
final class LeaderService {
  private static final RetryableRefusal NOT_LEADING =
      new RetryableRefusal(
          RetryableRefusal.Why.NOT_LEADING, "the member that was asked is not the leader");

  private final Lessor.Leases leases;
  private final Lessor lessor;
  private final Queries queries;
  private final LeaderWaits waits;
  private final MemoryAccount account;

  LeaderService(
      Lessor.Leases leases,
      Lessor lessor,
      Queries queries,
      LeaderWaits waits,
      MemoryAccount account) {
    this.leases = leases;
    this.lessor = lessor;
    this.queries = queries;
    this.waits = waits;
    this.account = account;
  }

  /**
   * @param lease the ID of the lease that the command grants, if any
   */
  CompletableFuture<CommandResult> execute(RaftMember leader, byte[] command, OptionalLong lease) {
    return lease.isEmpty()
        ? leader.execute(command)
        : lessor.grant(
            lease.getAsLong(),
            () -> waits.forWrite(leader.status().term(), leader.execute(command)));
  }

  CompletableFuture<CommandResult> query(RaftMember leader, byte[] query, boolean forwarded) {
    return queries.answer(leader, lessor, query, forwarded);
  }

  CompletableFuture<CommandResult> renew(
      RaftMember leader, Caller caller, long id, Executor starter) {
    CompletableFuture<Optional<EtcdFailure.Reason>> denial = leases.renewalDenial(caller, id);
    // The starter takes tasks only until this method returns.
    Executor round = denial.isDone() ? starter : Runnable::run;
    return denial.thenCompose(reason ->
        reason.isPresent()
            ? denied(reason.get())
            : lessor.renew(leader, id, round).thenApply(it -> result(leader, id, it)));
  }

  private static CompletableFuture<CommandResult> denied(EtcdFailure.Reason reason) {
    return CompletableFuture.completedFuture(
        new CommandResult.Executed(0, EtcdCommand.reply(new EtcdFailure(reason))));
  }

  private static CommandResult result(MemberView leader, long id, RenewalResult renewal) {
    // A standby cluster refuses renewals. The primary cluster would not learn of the renewal, and
    // would revoke the lease anyway.
    Optional<RetryableRefusal> refusal = leader.admission().readRefusal();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return switch (renewal) {
      case RenewalResult.Renewed(long seconds) -> renewed(leader, id, seconds);
      case RenewalResult.Over() -> renewed(leader, id, 0);
      case RenewalResult.NotLeading() -> NOT_LEADING;
    };
  }

  private static CommandResult renewed(MemberView leader, long id, long seconds) {
    var header = ResponseHeader.newBuilder().setRevision(EtcdRevisions.toEtcd(leader.revision()));
    var response = LeaseKeepAliveResponse.newBuilder().setHeader(header).setID(id).setTTL(seconds);
    return new CommandResult.Executed(0, EtcdCommand.reply(response.build()));
  }

  /** Answers another member's request. */
  CompletableFuture<ForwardedResponse> answer(
      RaftMember leader, ForwardedRequest request, Executor starter) {
    long id = request.id();
    return switch (request.kind()) {
      case EXECUTE ->
          holding(
              request,
              leader,
              () -> execute(leader, request.payload(), leases.grantedBy(request.payload())));
      case QUERY ->
          holding(
              request,
              leader,
              () -> ifLeading(leader, () -> query(leader, request.payload(), true)));
      case RENEW ->
          ifLeading(leader, () -> renewForwarded(leader, request.payload(), starter))
              .thenApply(it -> ForwardedResponse.of(id, 0, it));
      case POSITION ->
          WitnessCodec.decode(request.payload())
              .map(leader::readableFor)
              .orElseGet(() -> leader.readable(false, starter))
              .thenApply(it -> ForwardedResponse.of(id, it));
      case POSITION_BY_LEASE ->
          leader.readable(true, starter).thenApply(it -> ForwardedResponse.of(id, it));
      case ACTIVITY, REQUEST_ID ->
          CompletableFuture.completedFuture(
              ForwardedResponse.ofActivity(id, leader.executesLong()));
    };
  }

  /** A former leader's read rounds may be stuck behind its disk, so it refuses without a round. */
  private static CompletableFuture<CommandResult> ifLeading(
      MemberView member, Supplier<CompletableFuture<CommandResult>> work) {
    return member.status().role() == Role.LEADER
        ? work.get()
        : CompletableFuture.completedFuture(NOT_LEADING);
  }

  private CompletableFuture<CommandResult> renewForwarded(
      RaftMember leader, byte[] renewal, Executor starter) {
    try {
      var named = CommandWithCaller.decode(ByteBuffer.wrap(renewal));
      return renew(leader, named.caller(), named.command().getLong(), starter);
    } catch (IllegalArgumentException | BufferUnderflowException _) {
      return denied(EtcdFailure.Reason.MALFORMED);
    }
  }

  /** Counts a request's payload until the work is done. */
  private CompletableFuture<ForwardedResponse> holding(
      ForwardedRequest request,
      MemberView leader,
      Supplier<CompletableFuture<CommandResult>> work) {
    long id = request.id();
    int bytes = request.payload().length;
    Reservation memory = account.newReservation(Share.MEMBERS);
    // The leader cannot wait for memory, because it already holds the payload. The member that
    // forwarded the request waits instead, and then sends the request again.
    if (bytes > Payload.TINY_BYTES && !memory.tryTake(bytes)) {
      return CompletableFuture.completedFuture(
          ForwardedResponse.overloaded(id, account.pool(Share.MEMBERS).refusal()));
    }
    return work.get()
        .whenComplete((_, _) -> memory.giveBack())
        .thenApply(result -> ForwardedResponse.of(id, leader.status().term(), result));
  }
}
