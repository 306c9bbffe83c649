package sys.storage.harness.bench.compare;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.LeaseGrpc;
import sys.storage.raft.etcd.api.LeaseLeasesRequest;
import sys.storage.raft.etcd.api.LockGrpc;
import sys.storage.raft.etcd.api.LockRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;

/** Clients that hold watches, leases or places in the queue of a lock, spread over all members. */
final class IdleClients implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final long LEASE_SECONDS = 3_600;
  private static final int CALLS_AT_ONCE = 200;
  private static final String LOCK = "idle-lock";

  private final List<ManagedChannel> members;
  private final AtomicLong responses = new AtomicLong();
  private final Queue<Long> leases = new ConcurrentLinkedQueue<>();
  private volatile Optional<Throwable> failure = Optional.empty();

  IdleClients(List<URI> addresses) {
    members =
        addresses.stream().map(it -> LoopbackCertificate.channel(it, Optional.empty())).toList();
  }

  /** Opens streams that each watch a key of their own. */
  void addWatchStreams(int count) {
    call(
        count,
        number -> {
          var watch =
              WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("idle/" + number));
          WatchGrpc.newStub(member(number))
              .watch(new Responses<>(IdleClients::requireOpen))
              .onNext(WatchRequest.newBuilder().setCreateRequest(watch).build());
        });
  }

  private static void requireOpen(WatchResponse response) {
    if (response.getCanceled()) {
      throw new LaboratoryException("a watch was cancelled: " + response.getCancelReason());
    }
  }

  /** Grants leases, which outlive these clients. */
  void addLeases(int count) {
    var grant = LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
    call(
        count,
        number ->
            LeaseGrpc.newStub(member(number))
                .leaseGrant(grant, new Responses<>(it -> leases.add(it.getID()))));
  }

  int leasesInStore() {
    return LeaseGrpc.newBlockingStub(member(0))
        .withDeadlineAfter(LIMIT)
        .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
        .getLeasesCount();
  }

  /** Lets one client take a lock, and the given number of others wait for it. */
  void addLockWaiters(int count) {
    addLeases(count + 1);
    for (int number = 0; number <= count; number++) {
      var request =
          LockRequest.newBuilder().setName(ByteString.copyFromUtf8(LOCK)).setLease(leases.remove());
      LockGrpc.newStub(member(number)).lock(request.build(), new Responses<>(_ -> {}));
    }
    await(() -> queueLength() > count);
  }

  private long queueLength() {
    var queue =
        RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(LOCK + "/"))
            .setRangeEnd(ByteString.copyFromUtf8(LOCK + "0"))
            .setCountOnly(true);
    return KVGrpc.newBlockingStub(member(0))
        .withDeadlineAfter(LIMIT)
        .range(queue.build())
        .getCount();
  }

  /** A measurement beside these clients is valid only if none of them has failed. */
  void requireNoFailure() {
    failure.ifPresent(cause -> {
      throw new LaboratoryException(
          "an idle client failed: " + Throwables.getRootCause(cause).getMessage(), cause);
    });
  }

  private ManagedChannel member(int number) {
    return members.get(number % members.size());
  }

  private void call(int count, IntConsumer start) {
    for (int first = 0; first < count; first += CALLS_AT_ONCE) {
      int end = Math.min(count, first + CALLS_AT_ONCE);
      long expected = responses.get() + end - first;
      IntStream.range(first, end).forEach(start);
      await(() -> responses.get() >= expected);
    }
  }

  private void await(BooleanSupplier condition) {
    Await.until(
        "the idle clients are in place",
        LIMIT,
        () -> failure.isPresent() || condition.getAsBoolean(),
        () -> "%,d responses have arrived".formatted(responses.get()));
    requireNoFailure();
  }

  @Override
  public void close() {
    members.forEach(ManagedChannel::shutdownNow);
  }

  private final class Responses<T> implements StreamObserver<T> {
    private final Consumer<T> receiver;

    Responses(Consumer<T> receiver) {
      this.receiver = receiver;
    }

    @Override
    public void onNext(T response) {
      receiver.accept(response);
      responses.incrementAndGet();
    }

    @Override
    public void onError(Throwable cause) {
      failure = Optional.of(cause);
    }

    @Override
    public void onCompleted() {}
  }
}
