package sys.storage.raft.engine.store.query;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import sys.storage.raft.engine.member.CommandResult;
import sys.storage.raft.engine.member.MemberView;
import sys.storage.raft.engine.member.RaftMember;
import sys.storage.raft.engine.member.ReadResult;
import sys.storage.raft.engine.member.RetryableRefusal;
import sys.storage.raft.engine.resources.memory.MemoryAccount;
import sys.storage.raft.engine.resources.memory.MemoryExhaustedException;
import sys.storage.raft.engine.resources.memory.MemoryPool;
import sys.storage.raft.engine.resources.memory.MemoryPool.Reservation;
import sys.storage.raft.engine.resources.memory.Payload;
import sys.storage.raft.engine.resources.memory.ResponseBuilder;
import sys.storage.raft.engine.resources.memory.Share;
import sys.storage.raft.engine.state.auth.PermissionChecker;
import sys.storage.raft.engine.state.command.Caller;
import sys.storage.raft.engine.state.command.EtcdCommand;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.command.KeyValue;
import sys.storage.raft.engine.state.etcd.EtcdRangeReader;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.etcd.EtcdTxnReader;
import sys.storage.raft.engine.state.read.RangePage;
import sys.storage.raft.engine.state.read.RangeQuery;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.engine.state.read.StateReadResult;
import sys.storage.raft.engine.store.Queries;
import sys.storage.raft.engine.store.lease.Lessor;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.TxnRequest;

/** Answers each {@link LeaderQuery} from the leader's state. Thread-safe. */
public final class QueryExecutor implements Queries {
  /** The heap for the largest page, which ends with the largest value. */
  public static final int PAGE_ROOM_BYTES = 3 << 20;

  private static final RetryableRefusal OUTDATED =
      new RetryableRefusal(RetryableRefusal.Why.NOT_LEADING, "this member lags behind the leader");

  private final ReadableState state;
  private final MemoryAccount account;
  private final ResponseBuilder responses;

  public QueryExecutor(ReadableState state, MemoryAccount account) {
    this.state = state;
    this.account = account;
    this.responses = new ResponseBuilder(account, account::newReservation);
  }

  @Override
  public CompletableFuture<CommandResult> answer(
      RaftMember leader, Lessor lessor, byte[] query, boolean forwarded) {
    QueryRequest request;
    try {
      request = QueryRequest.decode(query);
    } catch (EtcdFailure malformed) {
      return CompletableFuture.completedFuture(refusal(malformed));
    }
    return confirm(leader, request.query())
        .thenCompose(read ->
            read instanceof RetryableRefusal notNow
                ? CompletableFuture.completedFuture(notNow)
                : run(request, () -> execute(leader, lessor, request, forwarded)));
  }

  /** The thread that confirms reads must not wait, so only a small answer is made there. */
  private CompletableFuture<CommandResult> run(QueryRequest request, Supplier<CommandResult> work) {
    boolean isSmall =
        request.query() instanceof LeaderQuery.LeaseTimeToLive && request.roomBytes() == 0;
    Optional<CommandResult> atOnce =
        isSmall ? state.readAtOnce(() -> Optional.of(work.get())) : Optional.empty();
    return atOnce
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> CompletableFuture.supplyAsync(work, Thread::startVirtualThread));
  }

  /**
   * Waits until the leader's state is fresh enough. A standby cluster refuses only reads of keys.
   */
  private CompletableFuture<ReadResult> confirm(RaftMember leader, LeaderQuery query) {
    return switch (query) {
      case LeaderQuery.LeaseList _ -> CompletableFuture.completedFuture(new ReadResult.Ready(0));
      case LeaderQuery.LeaseTimeToLive _ -> leader.readable(false, Runnable::run);
      case LeaderQuery.SameUsersAndMembers theirs ->
          leader
              .readable(false, Runnable::run)
              .thenApply(read ->
                  theirs.equals(LeaderQuery.SameUsersAndMembers.as(leader, state))
                      ? read
                      : OUTDATED);
      case LeaderQuery.OneKey _,
          LeaderQuery.KeyRevision _,
          LeaderQuery.Page _,
          LeaderQuery.Range _,
          LeaderQuery.Txn _ ->
          leader.readable(false, Runnable::run).thenApply(leader.admission()::admit);
    };
  }

  private CommandResult execute(
      MemberView leader, Lessor lessor, QueryRequest request, boolean forwarded) {
    try (Reservation memory = account.newReservation(Share.RESPONSES)) {
      long bytes = workingBytes(request, forwarded);
      if (bytes > MemoryPool.SMALL_BYTES) {
        memory.take(bytes);
      }
      return new CommandResult.Executed(
          0, EtcdCommand.reply(read(leader, new LeaseReports(state, lessor), request)));
    } catch (EtcdFailure refused) {
      return refusal(refused);
    } catch (MemoryExhaustedException noRoom) {
      return new RetryableRefusal(
          RetryableRefusal.Why.OVERLOADED, String.valueOf(noRoom.getMessage()));
    }
  }

  /** The readers of the etcd API reserve their memory themselves. */
  private static long workingBytes(QueryRequest request, boolean forwarded) {
    return switch (request.query()) {
      case LeaderQuery.OneKey _, LeaderQuery.KeyRevision _, LeaderQuery.Page _ -> PAGE_ROOM_BYTES;
      case LeaderQuery.LeaseTimeToLive _, LeaderQuery.LeaseList _ ->
          forwarded ? request.roomBytes() : 0;
      case LeaderQuery.Range _, LeaderQuery.Txn _, LeaderQuery.SameUsersAndMembers _ -> 0;
    };
  }

  private static CommandResult refusal(EtcdFailure refused) {
    return new CommandResult.Executed(0, EtcdCommand.reply(refused));
  }

  private ByteString read(MemberView leader, LeaseReports leases, QueryRequest request)
      throws EtcdFailure {
    Caller caller = request.caller();
    long etcdRevision = EtcdRevisions.toEtcd(leader.revision());
    return switch (request.query()) {
      case LeaderQuery.OneKey(Key key) -> {
        KeyPermissions.requireKey(state.rights(), caller, key);
        yield page(request, pageOf(key, item -> item));
      }
      case LeaderQuery.KeyRevision(Key key) -> page(request, pageOf(key, KeyValue::withoutValue));
      case LeaderQuery.Page(RangeQuery range) -> {
        KeyPermissions.requirePrefix(state.rights(), caller, range.prefix());
        yield page(request, state.range(range));
      }
      case LeaderQuery.Range(RangeRequest range) -> {
        state
            .rights()
            .require(PermissionChecker.Use.READ, caller, range.getKey(), range.getRangeEnd());
        yield small(EtcdRangeReader.read(state, range, responses));
      }
      case LeaderQuery.Txn(TxnRequest txn) ->
          small(EtcdTxnReader.read(state, txn, caller, responses));
      case LeaderQuery.LeaseTimeToLive(long id, boolean withKeys) ->
          withHeader(
              etcdRevision,
              leases.timeToLive(caller, id, withKeys, request.roomBytes()).toByteString());
      case LeaderQuery.LeaseList() -> withHeader(etcdRevision, leases.list(caller).toByteString());
      case LeaderQuery.SameUsersAndMembers _ -> withHeader(etcdRevision, ByteString.EMPTY);
    };
  }

  private StateReadResult<RangePage> pageOf(Key key, UnaryOperator<KeyValue> shown) {
    StateReadResult.Found<Optional<KeyValue>> read = state.get(key);
    var page = new RangePage(read.value().map(shown).stream().toList(), Optional.empty());
    return new StateReadResult.Found<>(page, read.revision(), read.appliedIndex());
  }

  private static ByteString page(QueryRequest request, StateReadResult<RangePage> page)
      throws EtcdFailure {
    ByteString encoded = PageCodec.encode(page);
    if (request.roomBytes() == 0) {
      requireSmall(encoded.size());
    }
    return encoded;
  }

  /** The size of such a response has no useful bound, so the sender cannot reserve room for it. */
  private static ByteString small(EtcdRangeReader.Encoded response) throws EtcdFailure {
    try (Payload body = response.body()) {
      requireSmall(body.size());
      return withHeader(
          response.etcdRevision(), UnsafeByteOperations.unsafeWrap(body.toByteArray()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void requireSmall(long bytes) throws EtcdFailure {
    if (bytes > MemoryPool.SMALL_BYTES) {
      throw new EtcdFailure(EtcdFailure.Reason.RESPONSE_TOO_LARGE);
    }
  }

  private static ByteString withHeader(long etcdRevision, ByteString body) {
    // PutResponse stands for any response, because the header has the same field number in all.
    var header = ResponseHeader.newBuilder().setRevision(etcdRevision);
    return PutResponse.newBuilder().setHeader(header).build().toByteString().concat(body);
  }
}
