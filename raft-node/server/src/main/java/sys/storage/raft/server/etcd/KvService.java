package sys.storage.raft.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import sys.storage.raft.engine.state.command.EtcdChecks;
import sys.storage.raft.engine.state.command.EtcdCommand.Kind;
import sys.storage.raft.engine.state.command.EtcdFailure;
import sys.storage.raft.engine.state.command.Key;
import sys.storage.raft.engine.state.etcd.EtcdCommandCost;
import sys.storage.raft.engine.state.etcd.EtcdRangeOrder;
import sys.storage.raft.engine.state.etcd.EtcdRevisions;
import sys.storage.raft.engine.state.etcd.EtcdTxnReader;
import sys.storage.raft.engine.state.read.ReadableState;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.CompactionResponse;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.DeleteRangeResponse;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.PutResponse;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RangeStreamResponse;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;
import sys.storage.raft.server.etcd.rpc.CallMemory;

/** Serves etcd's KV RPCs: reads, writes, transactions and compaction. */
final class KvService extends KVGrpc.KVImplBase {

  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(5);

  private final ReadableState state;
  private final LocalMember self;
  private final CommandSubmitter commands;
  private final LinearizableQueryExecutor queries;
  private final CallerAuthenticator authenticator;

  private final KvQuery<RangeRequest> ranges;
  private final KvQuery<TxnRequest> transactions;
  private final int maxTxnOperations;

  KvService(
      ReadableState state,
      LocalMember self,
      CommandSubmitter commands,
      LinearizableQueryExecutor queries,
      CallerAuthenticator authenticator,
      int maxTxnOperations) {
    this.state = state;
    this.self = self;
    this.commands = commands;
    this.queries = queries;
    this.authenticator = authenticator;
    this.maxTxnOperations = maxTxnOperations;
    this.ranges = KvQuery.ofRanges(state, authenticator);
    this.transactions = KvQuery.ofTransactions(state, authenticator);
  }

  /** Validates a request before it is submitted to the cluster. */
  @FunctionalInterface
  private interface Check {
    void run() throws EtcdFailure;
  }

  private static CompletableFuture<EncodedResponse> checked(
      Check check, Supplier<CompletableFuture<EncodedResponse>> call) {
    try {
      check.run();
    } catch (EtcdFailure refused) {
      return CompletableFuture.failedFuture(refused);
    }
    return call.get();
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> out) {
    EncodedResponse.respond(range(request), out);
  }

  @Override
  public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
    try {
      EtcdChecks.check(request);
    } catch (EtcdFailure refused) {
      observer.onError(EtcdErrors.of(refused));
      return;
    }
    Optional<String> refusal = EtcdRangeOrder.whyNotInParts(request);
    if (refusal.isPresent()) {
      observer.onError(Status.UNIMPLEMENTED.withDescription(refusal.get()).asRuntimeException());
      return;
    }
    var out = (ServerCallStreamObserver<RangeStreamResponse>) observer;
    BlockingCallRunner.startLong(
        out, new RangeStreamTask(this, state, self.present(), authenticator, request, out));
  }

  CompletableFuture<EncodedResponse> range(RangeRequest request) {
    return checked(
        () -> EtcdChecks.check(request),
        () ->
            request.getSerializable()
                ? ranges.answer(self.present(), request)
                : readNewest(request, request.getKey(), ranges));
  }

  /**
   * Reads locally if this member can confirm that it is up to date, otherwise at the leader. A
   * large response is never forwarded. This member then catches up, and reads locally.
   *
   * @param key any key that the request reads
   */
  private <Q> CompletableFuture<EncodedResponse> readNewest(
      Q request, ByteString key, KvQuery<Q> read) {
    return queries
        .readKeys(request, read)
        .exceptionallyComposeAsync(
            failure -> {
              if (!EtcdErrors.isFor(failure, EtcdFailure.Reason.RESPONSE_TOO_LARGE)) {
                return CompletableFuture.failedFuture(failure);
              }
              awaitNewest(key);
              return CompletableFuture.completedFuture(read.at(self.present(), request));
            },
            BlockingCallRunner.threads());
  }

  /**
   * Blocks until this member is up to date. A linearizable read of one key, here or at the leader,
   * gives the revision to wait for.
   */
  void awaitNewest(ByteString key) {
    // The start of a range may be one byte longer than a key.
    RangeRequest first =
        RangeRequest.newBuilder()
            .setKey(key)
            .setRangeEnd(key.size() > Key.MAX_BYTES ? key : ByteString.EMPTY)
            .setCountOnly(true)
            .build();
    long revision = queries.readKeys(first, ranges).join().header().getRevision();
    try {
      if (!state.awaitRevision(EtcdRevisions.fromEtcd(revision), CATCH_UP_TIME)) {
        throw EtcdErrors.timedOut();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw EtcdErrors.stopped();
    }
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> out) {
    EncodedResponse.respond(
        checked(() -> EtcdChecks.check(request), () -> command(Kind.PUT, request)), out);
  }

  /**
   * Has the leader execute a command. Commands that read much data take turns, so that their
   * replies fit in memory and other writes do not wait behind many of them in the log.
   */
  private CompletableFuture<EncodedResponse> command(Kind kind, MessageLite request) {
    CallMemory memory = CallMemory.current();
    var cost = new EtcdCommandCost(request);
    var submit = commands.prepare(kind, request, ReplyDecoder.keepingEncoded());
    Function<Long, CompletableFuture<EncodedResponse>> execute =
        bytes -> memory.withRoomFor(bytes, submit);
    return cost.bytesAtOnce(state)
        .map(execute)
        .orElseGet(() ->
            CompletableFuture.completedFuture(cost)
                .thenComposeAsync(
                    it -> execute.apply(it.bytes(state)), BlockingCallRunner.threads()));
  }

  @Override
  public void deleteRange(DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> out) {
    EncodedResponse.respond(delete(request), out);
  }

  CompletableFuture<EncodedResponse> delete(DeleteRangeRequest request) {
    return checked(() -> EtcdChecks.check(request), () -> command(Kind.DELETE_RANGE, request));
  }

  @Override
  public void txn(TxnRequest request, StreamObserver<TxnResponse> out) {
    EncodedResponse.respond(txn(request, maxTxnOperations), out);
  }

  CompletableFuture<EncodedResponse> txn(TxnRequest request, int maxOperations) {
    return checked(() -> EtcdChecks.check(request, maxOperations), () -> execute(request));
  }

  private CompletableFuture<EncodedResponse> execute(TxnRequest request) {
    if (!EtcdTxnReader.onlyReads(request)) {
      return command(Kind.TXN, request);
    }
    return EtcdTxnReader.isSerializable(request)
        ? transactions.answer(self.present(), request)
        : readNewest(request, EtcdTxnReader.firstKey(request), transactions);
  }

  @Override
  public void compact(CompactionRequest request, StreamObserver<CompactionResponse> out) {
    EncodedResponse.respond(command(Kind.COMPACT, request), out);
  }
}
