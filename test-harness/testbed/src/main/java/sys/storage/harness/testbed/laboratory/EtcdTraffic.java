package sys.storage.harness.testbed.laboratory;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import sys.storage.raft.etcd.api.ClusterGrpc;
import sys.storage.raft.etcd.api.CompactionRequest;
import sys.storage.raft.etcd.api.Compare;
import sys.storage.raft.etcd.api.DeleteRangeRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseKeepAliveRequest;
import sys.storage.raft.etcd.api.LeaseKeepAliveResponse;
import sys.storage.raft.etcd.api.LeaseRevokeRequest;
import sys.storage.raft.etcd.api.LeaseTimeToLiveRequest;
import sys.storage.raft.etcd.api.MaintenanceGrpc;
import sys.storage.raft.etcd.api.MemberListRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.StatusRequest;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchProgressRequest;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** The etcd requests of the training run, in about the proportions of real use. */
final class EtcdTraffic {

  private static final int ROUNDS = 120;
  private static final int CLIENTS = 16;
  private static final int ROUNDS_PER_CLIENT = 20;
  private static final int BULK_TRANSACTIONS = 16;
  private static final int PUTS_PER_TRANSACTION = 64;
  private static final int CONNECTIONS = 4;
  private static final int RENEWALS = 10;
  private static final long LIMIT_SECONDS = 30;
  private static final ByteString KEY = ByteString.copyFromUtf8("training/etcd");
  private static final ByteString END = ByteString.copyFromUtf8("training/f");
  private static final ByteString VALUE = ByteString.copyFromUtf8("value".repeat(20));
  private static final ByteString OBJECT = ByteString.copyFromUtf8("value".repeat(300));

  private final Channel member;

  private EtcdTraffic(Channel member) {
    this.member = member;
  }

  /**
   * Sends the requests, first one at a time and then from many clients.
   *
   * @param address the address of the member's etcd API
   * @throws LaboratoryException if a request fails
   */
  static void send(URI address) {
    connected(address, EtcdTraffic::sendAll);
  }

  /** Sends the requests that need no rights beyond the keys below {@code training/}. */
  static void send(Channel member) {
    new EtcdTraffic(member).sendUsual();
  }

  /** Sends only the requests of a single client. */
  static void sendSequentially(URI address) {
    connected(address, traffic -> traffic.sendAsOneClient(traffic.lease()));
  }

  private static void connected(URI address, Consumer<EtcdTraffic> requests) {
    ManagedChannel member =
        NettyChannelBuilder.forAddress(address.getHost(), address.getPort()).usePlaintext().build();
    try {
      requests.accept(new EtcdTraffic(member));
    } catch (StatusRuntimeException | CompletionException e) {
      throw new LaboratoryException("an etcd API request failed in the training run", e);
    } finally {
      member.shutdownNow();
    }
  }

  /** Opens several connections in a row, as a starting Kubernetes API server does. */
  static void reconnect(URI address, Optional<LoopbackCertificate> certificate) {
    for (int i = 0; i < CONNECTIONS; i++) {
      ManagedChannel member = LoopbackCertificate.channel(address, certificate);
      try {
        KVGrpc.newBlockingStub(member)
            .withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS)
            .range(RangeRequest.newBuilder().setKey(KEY).build());
      } finally {
        member.shutdownNow();
      }
    }
  }

  private void sendAll() {
    sendRareRequests(sendUsual());
  }

  /** Returns the revision of the first write. */
  private long sendUsual() {
    long lease = lease();
    long firstRevision = sendAsOneClient(lease);
    sendConcurrently(lease);
    sendBulk();
    var leases =
        LeaseGrpc.newBlockingStub(member).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    leases.leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(lease).build());
    leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    return firstRevision;
  }

  /** Returns the revision of the first write. */
  private long sendAsOneClient(long lease) {
    var kv = KVGrpc.newBlockingStub(member).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    var events = new Answers<>(WatchResponse::getEventsCount, ROUNDS);
    StreamObserver<WatchRequest> watch = WatchGrpc.newStub(member).watch(events);
    long next =
        kv.range(RangeRequest.newBuilder().setKey(KEY).build()).getHeader().getRevision() + 1;
    watch.onNext(
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(KEY)
                    .setRangeEnd(END)
                    .setPrevKv(true)
                    .setProgressNotify(true)
                    .setStartRevision(next))
            .build());
    for (int round = 0; round < ROUNDS; round++) {
      PutRequest put = PutRequest.newBuilder().setKey(KEY).setValue(VALUE).build();
      kv.put(put);
      long revision =
          kv.range(RangeRequest.newBuilder().setKey(KEY).build()).getKvs(0).getModRevision();
      if (round % 4 == 0) {
        // The requests with which Kubernetes updates an object and lists objects.
        kv.txn(overwrite(put.toBuilder().setLease(lease).build(), revision));
        kv.range(
            RangeRequest.newBuilder()
                .setKey(KEY)
                .setRangeEnd(END)
                .setLimit(500)
                .setSerializable(true)
                .build());
        watch.onNext(
            WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
      }
    }
    events.enough.join();
    watch.onCompleted();
    kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(KEY).build());
    return next;
  }

  /** Without batches in its profiles, the JVM would compile the request path a second time. */
  private void sendConcurrently(long lease) {
    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, CLIENTS)
          .mapToObj(client -> CompletableFuture.runAsync(() -> sendAs(client, lease), clients))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  /** Gives profiles to the loops over large messages, and to a key index with several levels. */
  private void sendBulk() {
    var kv = KVGrpc.newBlockingStub(member).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    var random = ThreadLocalRandom.current();
    byte[] value = new byte[OBJECT.size()];
    for (int i = 0; i < BULK_TRANSACTIONS; i++) {
      var txn = TxnRequest.newBuilder();
      for (int put = 0; put < PUTS_PER_TRANSACTION; put++) {
        random.nextBytes(value);
        txn.addSuccessBuilder()
            .getRequestPutBuilder()
            .setKey(ByteString.copyFromUtf8("training/bulk/" + random.nextLong()))
            .setValue(ByteString.copyFrom(value));
      }
      kv.txn(txn.build());
    }
  }

  private void sendAs(int client, long lease) {
    var kv = KVGrpc.newBlockingStub(member).withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    StreamObserver<WatchRequest> watches =
        WatchGrpc.newStub(member).watch(new Answers<>(_ -> 1, 1));
    for (int round = 0; round < ROUNDS_PER_CLIENT; round++) {
      ByteString key = KEY.concat(ByteString.copyFromUtf8("/" + (client + round)));
      watches.onNext(
          WatchRequest.newBuilder()
              .setCreateRequest(WatchCreateRequest.newBuilder().setKey(key))
              .build());
      RangeRequest read = RangeRequest.newBuilder().setKey(key).build();
      kv.range(read);
      PutRequest put =
          PutRequest.newBuilder().setKey(key).setValue(round % 2 == 0 ? VALUE : OBJECT).build();
      long revision = kv.put(put).getHeader().getRevision();
      kv.txn(
          TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(read)).build());
      kv.txn(overwrite(put, revision));
      renew(lease, 1);
    }
    watches.onError(Status.CANCELLED.asException());
  }

  /** Loads the classes of calls that Kubernetes, Patroni and etcdctl make now and then. */
  private void sendRareRequests(long oldRevision) {
    Deadline limit = Deadline.after(LIMIT_SECONDS, TimeUnit.SECONDS);
    var kv = KVGrpc.newBlockingStub(member).withDeadline(limit);
    kv.compact(CompactionRequest.newBuilder().setRevision(oldRevision + 1).build());
    try {
      kv.range(RangeRequest.newBuilder().setKey(KEY).setRevision(oldRevision).build());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.OUT_OF_RANGE) {
        throw e;
      }
    }

    MaintenanceGrpc.newBlockingStub(member)
        .withDeadline(limit)
        .status(StatusRequest.getDefaultInstance());
    ClusterGrpc.newBlockingStub(member)
        .withDeadline(limit)
        .memberList(MemberListRequest.getDefaultInstance());
  }

  private long lease() {
    long id =
        LeaseGrpc.newBlockingStub(member)
            .withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS)
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(4 * LIMIT_SECONDS).build())
            .getID();
    renew(id, RENEWALS);
    return id;
  }

  private void renew(long id, int times) {
    var renewed = new Answers<LeaseKeepAliveResponse>(_ -> 1, times);
    StreamObserver<LeaseKeepAliveRequest> renewals =
        LeaseGrpc.newStub(member).leaseKeepAlive(renewed);
    for (int i = 0; i < times; i++) {
      renewals.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
    }
    renewed.enough.join();
    renewals.onCompleted();
  }

  private static TxnRequest overwrite(PutRequest put, long revision) {
    return TxnRequest.newBuilder()
        .addCompare(
            Compare.newBuilder()
                .setKey(put.getKey())
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(revision))
        .addSuccess(RequestOp.newBuilder().setRequestPut(put))
        .addFailure(
            RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(put.getKey()).build()))
        .build();
  }

  /** Waits until a stream has delivered enough responses or events. */
  private static final class Answers<T> implements StreamObserver<T> {

    final CompletableFuture<Void> enough = new CompletableFuture<>();
    private final ToIntFunction<T> count;
    private int missing;

    Answers(ToIntFunction<T> count, int wanted) {
      this.count = count;
      this.missing = wanted;
    }

    @Override
    public void onNext(T answer) {
      missing -= count.applyAsInt(answer);
      if (missing <= 0) {
        enough.complete(null);
      }
    }

    @Override
    public void onError(Throwable failure) {
      enough.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      enough.completeExceptionally(new LaboratoryException("the member ended a stream"));
    }
  }
}
