package sys.storage.harness.lab.compare;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import sys.storage.harness.lab.laboratory.LoopbackCertificate;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;

/**
 * Measures a new cluster under typical usage: a few requests per second, sent to any member, with
 * no warm-up. The same client writes the same bytes to each store, through the etcd API.
 */
final class OrdinaryUse implements AutoCloseable {

  private static final int FIRST_WRITES = 1_000;
  private static final int WRITES_PER_SECOND = 50;
  private static final int MANY_WRITES = 10_000;
  private static final int IN_FLIGHT = 64;
  private static final int KEYS = 100;
  private static final Duration REST = Duration.ofSeconds(5);

  private final EtcdMembers members;
  private final List<ManagedChannel> channels;
  private final List<Figure> figures = new ArrayList<>();

  OrdinaryUse(EtcdMembers members) {
    this.members = members;
    this.channels =
        members.addresses().stream()
            .map(address -> LoopbackCertificate.channel(address, Optional.empty()))
            .toList();
  }

  /**
   * Measures a cluster that has had no requests yet.
   *
   * @param steady the duration of the phase with a few requests per second
   * @param length the duration of the two measured parts of that phase, at its start and its end
   */
  List<Figure> measure(Duration steady, Duration length) throws InterruptedException {
    add("memory of an empty member", "MB", members.residentBytes() / 1e6);
    IntConsumer atLeader = number -> put(channels.getFirst(), number);
    burst("first 1,000 writes", FIRST_WRITES, 1, atLeader);
    steady(length, "at first");
    write(steady.minus(length.multipliedBy(2)));
    steady(length, "after %d s".formatted(steady.minus(length).toSeconds()));
    idle(length);
    burst("10,000 writes at the leader, 64 in flight", MANY_WRITES, IN_FLIGHT, atLeader);
    burst("1,000 writes after those", FIRST_WRITES, 1, atLeader);
    burst(
        "10,000 writes at a follower, 64 in flight",
        MANY_WRITES,
        IN_FLIGHT,
        number -> put(channels.getLast(), number));
    return List.copyOf(figures);
  }

  /** Measures the first writes over HTTP, on a cluster that has had no requests yet. */
  List<Figure> measureHttp() {
    IntConsumer write = _ -> members.httpPut().send();
    burst("HTTP: first 1,000 writes", FIRST_WRITES, 1, write);
    // The JDK keeps no more than five idle connections to one server.
    burst("HTTP: 10,000 writes, 5 in flight", MANY_WRITES, 5, write);
    burst("HTTP: 1,000 writes after those", FIRST_WRITES, 1, write);
    return List.copyOf(figures);
  }

  /** Each client sends its next write as soon as the last one is answered. */
  private void burst(String name, int writes, int clients, IntConsumer write) {
    var next = new AtomicInteger();
    Runnable client =
        () ->
            IntStream.generate(next::getAndIncrement)
                .takeWhile(number -> number < writes)
                .forEach(write);
    long processor = members.processorNanos();
    long begin = System.nanoTime();
    try (var threads = Executors.newFixedThreadPool(clients)) {
      Stream.generate(() -> CompletableFuture.runAsync(client, threads))
          .limit(clients)
          .toList()
          .forEach(CompletableFuture::join);
    }
    add(name + ", a second", "", writes * 1e9 / (System.nanoTime() - begin));
    add(name + ", CPU time for each", "ms", (members.processorNanos() - processor) / 1e6 / writes);
  }

  private void steady(Duration length, String when) {
    long processor = members.processorNanos();
    Histogram micros = write(length);
    String name = "%d writes a second over all members, %s".formatted(WRITES_PER_SECOND, when);
    add(
        name + ", CPU time for each",
        "ms",
        (members.processorNanos() - processor) / 1e6 / micros.getTotalCount());
    add(name + ", p50", "ms", micros.getValueAtPercentile(50) / 1e3);
    add(name + ", p99", "ms", micros.getValueAtPercentile(99) / 1e3);
  }

  /**
   * Sends writes on a fixed schedule. Each is timed from when it was due, so a stall counts against
   * all writes that it delays.
   */
  private Histogram write(Duration length) {
    var micros = new Histogram(3);
    long begin = System.nanoTime();
    long writes = length.toSeconds() * WRITES_PER_SECOND;
    for (int number = 0; number < writes; number++) {
      long due = begin + number * 1_000_000_000L / WRITES_PER_SECOND;
      for (long rest = due - System.nanoTime(); rest > 0; rest = due - System.nanoTime()) {
        LockSupport.parkNanos(rest);
      }

      put(channels.get(number % channels.size()), number);
      micros.recordValue((System.nanoTime() - due) / 1_000);
    }
    return micros;
  }

  private void idle(Duration length) throws InterruptedException {
    Thread.sleep(REST);
    long processor = members.processorNanos();
    long begin = System.nanoTime();
    Thread.sleep(length);
    double share = (double) (members.processorNanos() - processor) / (System.nanoTime() - begin);
    add("idle, share of one core", "%", share * 100);
    add("idle, memory of a member", "MB", members.residentBytes() / 1e6);
  }

  private static void put(ManagedChannel member, int number) {
    PutRequest request =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("ordinary-" + number % KEYS))
            .setValue(ByteString.copyFromUtf8(Store.VALUE))
            .build();
    var unused =
        KVGrpc.newBlockingStub(member).withDeadlineAfter(30, TimeUnit.SECONDS).put(request);
  }

  private void add(String name, String unit, double value) {
    figures.add(new Figure(members.store(), name, unit, value));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
