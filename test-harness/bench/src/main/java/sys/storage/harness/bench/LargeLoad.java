package sys.storage.harness.bench;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.ResponseHeader;
import sys.storage.raft.etcd.api.TxnRequest;

/** Writes and reads a large data set through the etcd API, at all members in turn. */
final class LargeLoad implements AutoCloseable {

  static final int VALUE_BYTES = 2_048;

  private static final Demand STEADY = Demand.writes(64).due(100).values(VALUE_BYTES);
  private static final int BULK_CLIENTS = 8;
  private static final int PUTS_PER_TXN = 50;
  private static final Duration RETRIED_FOR = Duration.ofMinutes(1);
  private static final long RETRY_MILLIS = 100;

  private final List<MemberClient> members;
  private final ExpectedKeys keys;
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicLong failures = new AtomicLong();

  LargeLoad(List<URI> addresses, ExpectedKeys keys) {
    this.members = addresses.stream().map(MemberClient::new).toList();
    this.keys = keys;
  }

  ExpectedKeys keys() {
    return keys;
  }

  MemberClient member(int position) {
    return members.get(position);
  }

  /** Returns the position of the leader among the addresses. */
  int leader() {
    return Await.value(
        "a member leads",
        RETRIED_FOR,
        () -> positions().filter(it -> member(it).leads()).findFirst(),
        () -> "all members follow");
  }

  List<Integer> followers() {
    int leader = leader();
    return positions().filter(it -> it != leader).toList();
  }

  private Stream<Integer> positions() {
    return IntStream.range(0, members.size()).boxed();
  }

  long term() {
    return members.stream().mapToLong(MemberClient::term).max().orElseThrow();
  }

  /** Returns how many requests have failed, including writes whose retry succeeded. */
  long failures() {
    return failures.get();
  }

  /** Writes the first {@code count} keys in transactions, as fast as the store accepts them. */
  void bulk(int count) {
    var next = new AtomicInteger();
    Runnable client =
        () ->
            IntStream.generate(() -> next.getAndAdd(PUTS_PER_TXN))
                .takeWhile(first -> first < count)
                .forEach(first -> putAll(first, Math.min(count, first + PUTS_PER_TXN)));
    try (var threads = Executors.newFixedThreadPool(BULK_CLIENTS)) {
      Stream.generate(() -> CompletableFuture.runAsync(client, threads))
          .limit(BULK_CLIENTS)
          .toList()
          .forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      throw e.getCause() instanceof StepFailed failed ? failed : e;
    }
  }

  /**
   * Sends 100 puts a second while an action runs, and a linearizable read after each put.
   *
   * @return the latencies of the puts, including their retries
   */
  Rate during(Runnable action) throws InterruptedException {
    try (var reads = Executors.newVirtualThreadPerTaskExecutor()) {
      PacedLoad.Caller caller =
          _ -> {
            PutRequest put = put(randomKey());
            try {
              write(List.of(put), member -> member.kv().put(put).getHeader());
            } catch (StepFailed e) {
              return Optional.of(e.reason());
            }
            reads.execute(this::read);
            return Optional.empty();
          };
      Rate puts = PacedLoad.during(STEADY, caller, action);
      if (puts.failed() > 0) {
        throw new StepFailed("%,d puts were never acknowledged".formatted(puts.failed()));
      }
      return puts;
    }
  }

  /** Reads a random key. */
  void read() {
    try {
      if (nextMember().get(randomKey()).getKvsCount() != 1) {
        failures.incrementAndGet();
      }
    } catch (StatusRuntimeException _) {
      failures.incrementAndGet();
    }
  }

  private void putAll(int first, int end) {
    List<PutRequest> puts = IntStream.range(first, end).mapToObj(LargeLoad::put).toList();
    var txn = TxnRequest.newBuilder();
    puts.forEach(put -> txn.addSuccess(RequestOp.newBuilder().setRequestPut(put)));
    write(puts, member -> member.kv().txn(txn.build()).getHeader());
  }

  private void write(List<PutRequest> puts, Function<MemberClient, ResponseHeader> send) {
    long start = System.nanoTime();
    while (true) {
      try {
        long revision = send.apply(nextMember()).getRevision();
        puts.forEach(put -> keys.acknowledged(put, revision));
        return;
      } catch (StatusRuntimeException e) {
        failures.incrementAndGet();
        puts.forEach(keys::failed);
        if (System.nanoTime() - start > RETRIED_FOR.toNanos()) {
          throw new StepFailed(
              "a write has failed for %d s: %s".formatted(RETRIED_FOR.toSeconds(), e.getMessage()));
        }
        Await.pause(RETRY_MILLIS);
      }
    }
  }

  /** The values are random, so that compression helps neither store. */
  private static PutRequest put(int number) {
    var random = ThreadLocalRandom.current();
    ByteBuffer value = ByteBuffer.allocate(VALUE_BYTES);
    while (value.hasRemaining()) {
      value.putLong(random.nextLong());
    }
    return PutRequest.newBuilder()
        .setKey(ExpectedKeys.key(number))
        .setValue(UnsafeByteOperations.unsafeWrap(value.array()))
        .build();
  }

  private int randomKey() {
    return ThreadLocalRandom.current().nextInt(keys.count());
  }

  private MemberClient nextMember() {
    return member(turn.getAndIncrement() % members.size());
  }

  @Override
  public void close() {
    members.forEach(MemberClient::close);
  }
}
