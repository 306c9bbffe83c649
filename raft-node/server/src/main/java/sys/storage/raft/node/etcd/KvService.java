package sys.storage.raft.node.etcd;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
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
import sys.storage.raft.node.http.RequestMemoryBudget;
import sys.storage.raft.node.member.RaftMember;
import sys.storage.raft.node.state.EtcdRangeReader;
import sys.storage.raft.node.state.KeyValueState;
import sys.storage.raft.node.state.auth.PermissionChecker.Use;
import sys.storage.raft.node.state.command.EtcdChecks;
import sys.storage.raft.node.state.command.EtcdCommand.Kind;
import sys.storage.raft.node.state.command.EtcdFailure;

/** Serves etcd's KV RPCs: reads, writes, transactions and compaction. */
final class KvService extends KVGrpc.KVImplBase {

  /**
   * The size limit of a range response, if the request limits the number of keys. The response may
   * contain fewer keys than requested, because a client that sets a limit reads page by page and
   * then asks for the remaining keys. Limiting the number of keys does not bound the size:
   * kube-apiserver asks for 10,000 objects, however large they are. By default, many clients reject
   * messages over 4 MiB, so this value leaves room for the response header below that size.
   */
  private static final int PAGE_BYTES = (4 << 20) - 128;

  /**
   * A request reserves twice its size, because it is in memory both as received and as an encoded
   * command.
   */
  private static final int COPIES = 2;

  private final KeyValueState state;
  private final LocalMember self;
  private final EtcdRequestRouter leader;
  private final LinearizableQueryExecutor fresh;
  private final CallerAuthenticator credentials;
  private final RequestMemoryBudget memory;
  private final RangeDeleter deletion;

  KvService(
      KeyValueState state,
      LocalMember self,
      EtcdRequestRouter leader,
      LinearizableQueryExecutor fresh,
      CallerAuthenticator credentials,
      RequestMemoryBudget memory) {
    this.state = state;
    this.self = self;
    this.leader = leader;
    this.fresh = fresh;
    this.credentials = credentials;
    this.memory = memory;
    this.deletion = new RangeDeleter(state, leader);
  }

  /** Validates a request before it is submitted to the cluster. */
  @FunctionalInterface
  private interface Check {
    void run() throws EtcdFailure;
  }

  private static boolean passes(Check check, StreamObserver<?> out) {
    try {
      check.run();
      return true;
    } catch (EtcdFailure refused) {
      out.onError(EtcdErrors.of(refused));
      return false;
    }
  }

  @Override
  public void range(RangeRequest request, StreamObserver<RangeResponse> out) {
    if (passes(() -> EtcdChecks.check(request), out)) {
      EtcdRequestRouter.respond(range(request), out);
    }
  }

  @Override
  public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
    if (passes(() -> EtcdChecks.check(request), observer)) {
      Optional<String> refusal = EtcdRangeReader.whyNotInParts(request);
      if (refusal.isPresent()) {
        observer.onError(Status.UNIMPLEMENTED.withDescription(refusal.get()).asRuntimeException());
        return;
      }
      var out = (ServerCallStreamObserver<RangeStreamResponse>) observer;
      BlockingCallRunner.start(
          out, new RangeStreamTask(this, state, self.present(), credentials, memory, request, out));
    }
  }

  /**
   * Reads locally if this member can guarantee the requested consistency, otherwise at the leader.
   */
  CompletableFuture<RangeResponse> range(RangeRequest request) {
    RaftMember member = self.present();
    return request.getSerializable()
        ? CompletableFuture.supplyAsync(() -> read(member, request), BlockingCallRunner.threads())
        : fresh.ask(KVGrpc.getRangeMethod(), request, this::read);
  }

  private RangeResponse read(RaftMember member, RangeRequest request) {
    RequestMemoryBudget.Reservation taken = memory.newReservation();
    var bytes = new AtomicLong();
    try {
      state
          .rights()
          .require(Use.READ, credentials.caller(), request.getKey(), request.getRangeEnd());
      RangeResponse response =
          EtcdRangeReader.read(
              state,
              request,
              PAGE_BYTES,
              more -> {
                if (bytes.addAndGet(more) > memory.limitBytes()) {
                  throw Status.RESOURCE_EXHAUSTED
                      .withDescription(
                          "etcdserver: the answer is larger than the %d bytes that this member may use for one: ask for fewer keys at once, with a limit"
                              .formatted(memory.limitBytes()))
                      .asRuntimeException();
                }
                taken.take(more);
              });
      return response.toBuilder()
          .setHeader(ResponseHeaders.of(member, response.getHeader().getRevision()))
          .build();
    } catch (EtcdFailure refused) {
      throw EtcdErrors.of(refused);
    } finally {
      taken.giveBack();
    }
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> out) {
    if (passes(() -> EtcdChecks.check(request), out)) {
      EtcdRequestRouter.respond(
          holding(
              request,
              () -> leader.command(KVGrpc.getPutMethod(), Kind.PUT, request, PutResponse.parser())),
          out);
    }
  }

  /**
   * Reserves memory for a request until it is answered, so that many large requests cannot fill the
   * heap.
   */
  private <A> CompletableFuture<A> holding(
      MessageLite request, Supplier<CompletableFuture<A>> answer) {
    RequestMemoryBudget.Reservation taken = memory.newReservation();
    if (!taken.tryTakeAny(request.getSerializedSize() * COPIES)) {
      return CompletableFuture.failedFuture(
          EtcdErrors.tooManyRequests(
              "the requests in progress have reached their memory limit: retry later"));
    }
    return answer.get().whenComplete((_, _) -> taken.giveBack());
  }

  @Override
  public void deleteRange(DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> out) {
    if (passes(() -> EtcdChecks.check(request), out)) {
      EtcdRequestRouter.respond(delete(request), out);
    }
  }

  CompletableFuture<DeleteRangeResponse> delete(DeleteRangeRequest request) {
    return deletion.delete(request);
  }

  @Override
  public void txn(TxnRequest request, StreamObserver<TxnResponse> out) {
    if (passes(() -> EtcdChecks.check(request), out)) {
      EtcdRequestRouter.respond(holding(request, () -> txn(request)), out);
    }
  }

  CompletableFuture<TxnResponse> txn(TxnRequest request) {
    return leader.command(KVGrpc.getTxnMethod(), Kind.TXN, request, TxnResponse.parser());
  }

  @Override
  public void compact(CompactionRequest request, StreamObserver<CompactionResponse> out) {
    EtcdRequestRouter.respond(
        leader.command(
            KVGrpc.getCompactMethod(), Kind.COMPACT, request, CompactionResponse.parser()),
        out);
  }
}
