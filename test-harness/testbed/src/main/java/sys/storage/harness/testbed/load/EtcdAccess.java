package sys.storage.harness.testbed.load;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.raft.client.Problem;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.DeleteRangeResponse;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.KeyValue;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RangeResponse;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.TxnResponse;
import sys.storage.raft.etcdlink.GrpcTls;

/**
 * Access through the etcd API. That API has no client sessions, so a write that may have taken
 * effect is not retried.
 */
final class EtcdAccess implements KvAccess {

  /** The etcd API port of a pod. A member in a pod has the same address for all its ports. */
  static final int PORT = NodeReach.ETCD_PORT;

  /** The offset to add to a revision of the other protocols to get the revision of the etcd API. */
  static final long AHEAD = 1;

  private static final long PAUSE_MILLIS = 20;

  private final KvClientOptions options;
  private final List<ManagedChannel> channels;

  /** Selects the member to use. Moves on to the next member after a failure. */
  private final AtomicInteger current = new AtomicInteger();

  /**
   * Creates a channel for each endpoint.
   *
   * @param options the same options as for the project's own client
   * @param entry what the members ask of a client
   * @param port replaces the port of the endpoints
   */
  EtcdAccess(KvClientOptions options, ClientAccess entry, int port) {
    this.options = options;
    this.channels =
        options.endpoints().stream().map(endpoint -> channel(endpoint, entry, port)).toList();
  }

  static ManagedChannel channel(URI endpoint, ClientAccess entry, int port) {
    var channel = NettyChannelBuilder.forAddress(endpoint.getHost(), port);
    entry.login().ifPresent(login -> channel.intercept(new TokenLogin(login)));
    return endpoint.getScheme().equals("https")
        ? channel.sslContext(GrpcTls.of(entry.tls())).build()
        : channel.usePlaintext().build();
  }

  @Override
  public Outcome<KvReply.Written> put(String key, byte[] value, Condition condition) {
    PutRequest put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(value))
            .build();
    if (condition instanceof Condition.Always) {
      return write(stub -> stub.put(put), answer -> written(key, answer.getHeader().getRevision()));
    }
    return transact(
        key,
        condition,
        RequestOp.newBuilder().setRequestPut(put).build(),
        answer -> written(key, answer.getHeader().getRevision()));
  }

  private static KvReply.Written written(String key, long revision) {
    return new KvReply.Written(key, revision - AHEAD, 0);
  }

  @Override
  public Outcome<KvReply.Deleted> delete(String key, Condition condition) {
    DeleteRangeRequest delete =
        DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    if (condition instanceof Condition.Always) {
      return write(stub -> stub.deleteRange(delete), answer -> deleted(key, answer));
    }
    return transact(
        key,
        condition,
        RequestOp.newBuilder().setRequestDeleteRange(delete).build(),
        answer ->
            new KvReply.Deleted(
                key,
                answer.getResponses(0).getResponseDeleteRange().getDeleted() > 0,
                answer.getHeader().getRevision() - AHEAD,
                0));
  }

  private static KvReply.Deleted deleted(String key, DeleteRangeResponse answer) {
    return new KvReply.Deleted(
        key, answer.getDeleted() > 0, answer.getHeader().getRevision() - AHEAD, 0);
  }

  private <T> Outcome<T> transact(
      String key, Condition condition, RequestOp operation, Function<TxnResponse, T> done) {
    long revision =
        condition instanceof Condition.Revision(long expected) ? expected + AHEAD : 0; // 0: absent
    TxnRequest request =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.EQUAL)
                    .setModRevision(revision))
            .addSuccess(operation)
            .build();
    Outcome<TxnResponse> answer = write(stub -> stub.txn(request), found -> found);
    return switch (answer) {
      case Outcome.Done<TxnResponse>(TxnResponse found) when found.getSucceeded() ->
          new Outcome.Done<>(done.apply(found));
      case Outcome.Done<TxnResponse> _ ->
          refused(Problem.PRECONDITION_FAILED, "the key has changed since it was read");
      case Outcome.Refused<TxnResponse>(Problem problem) -> new Outcome.Refused<>(problem);
      case Outcome.Unknown<TxnResponse>(String reason) -> new Outcome.Unknown<>(reason);
    };
  }

  @Override
  public Outcome<Optional<KvReply.Value>> get(String key) {
    RangeRequest request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    return ask(stub -> stub.range(request), EtcdAccess::value, true);
  }

  private static Optional<KvReply.Value> value(RangeResponse answer) {
    return answer.getKvsList().stream().map(EtcdAccess::value).findFirst();
  }

  private static KvReply.Value value(KeyValue found) {
    return new KvReply.Value(
        found.getKey().toStringUtf8(),
        Optional.of(found.getValue().toStringUtf8()),
        Optional.empty(),
        found.getModRevision() - AHEAD,
        found.getCreateRevision() - AHEAD,
        found.getVersion(),
        0,
        false);
  }

  private <A, T> Outcome<T> write(Function<KVGrpc.KVBlockingStub, A> call, Function<A, T> done) {
    return ask(call, done, false);
  }

  /** Tries the members in turn until the deadline. Retries a write only if it had no effect. */
  private <A, T> Outcome<T> ask(
      Function<KVGrpc.KVBlockingStub, A> call, Function<A, T> done, boolean isRead) {
    long deadline = System.nanoTime() + options.deadline().toNanos();
    while (true) {
      int member = current.get();
      var sent = new SentMark();
      KVGrpc.KVBlockingStub stub =
          KVGrpc.newBlockingStub(channels.get(member % channels.size()))
              .withInterceptors(sent)
              .withDeadlineAfter(options.attemptTimeout().toNanos(), TimeUnit.NANOSECONDS);
      try {
        return new Outcome.Done<>(done.apply(call.apply(stub)));
      } catch (StatusRuntimeException e) {
        current.compareAndSet(member, member + 1);
        if (!isRead && !sent.isUntouched(e)) {
          return new Outcome.Unknown<>(e.getStatus().toString());
        }
        if (System.nanoTime() > deadline
            || e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) {
          return refused(Problem.NO_LEADER, e.getStatus().toString());
        }
      }
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static <T> Outcome<T> refused(String type, String detail) {
    return new Outcome.Refused<>(
        new Problem(type, type, 503, detail, Optional.empty(), Optional.empty()));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
