package sys.storage.harness.bench.compare;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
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

  /** Measures a burst of writes on a cluster that has had no requests yet. */
  List<Figure> measureFirstWrites() {
    burst("first 1,000 writes", FIRST_WRITES, 1, number -> put(channels.getFirst(), number));
    return List.copyOf(figures);
  }

  /**
   * Measures a cluster that has just formed, and has had no requests yet.
   *
   * @param first the duration of the first phase with a few requests per second, and of the idle
   *     one
   * @param next the duration of the second phase with a few requests per second
   */
  List<Figure> measure(Duration first, Duration next) throws InterruptedException {
    add("CPU time until the members have formed a cluster", "s", members.processorNanos() / 1e9);
    add("memory of an empty member", "MB", members.residentBytes() / 1e6);
    steady(first, "first");
    steady(next, "next");
    figures.addAll(members.memory("after those writes"));
    idle(first);
    IntConsumer atLeader = number -> put(channels.getFirst(), number);
    burst("10,000 writes at the leader, 64 in flight", MANY_WRITES, IN_FLIGHT, atLeader);
    burst("1,000 writes after those", FIRST_WRITES, 1, atLeader);
    burst(
        "10,000 writes at a follower, 64 in flight",
        MANY_WRITES,
        IN_FLIGHT,
        number -> put(channels.getLast(), number));
    return List.copyOf(figures);
  }

  /** Measures a light load and a rest, on a cluster that has been busy. */
  List<Figure> measureAfterLoad(Duration length) throws InterruptedException {
    steady(length, "for");
    idle(length);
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
    add(name + Figure.CPU_TIME, "ms", (members.processorNanos() - processor) / 1e6 / writes);
  }

  /**
   * Sends writes on a fixed schedule, one at a time. Each is also timed from when it was due, so
   * that a stall counts against all writes that it delays.
   */
  private void steady(Duration length, String when) {
    var sinceSent = new Histogram(3);
    var sinceDue = new Histogram(3);
    long processor = members.processorNanos();
    long begin = System.nanoTime();
    long writes = length.toSeconds() * WRITES_PER_SECOND;
    for (int number = 0; number < writes; number++) {
      long due = begin + number * 1_000_000_000L / WRITES_PER_SECOND;
      for (long rest = due - System.nanoTime(); rest > 0; rest = due - System.nanoTime()) {
        LockSupport.parkNanos(rest);
      }

      long sent = System.nanoTime();
      put(channels.get(number % channels.size()), number);
      long answered = System.nanoTime();
      sinceSent.recordValue(answered - sent);
      sinceDue.recordValue(answered - due);
    }
    String name =
        "%d writes a second over all members, %s %d s"
            .formatted(WRITES_PER_SECOND, when, length.toSeconds());
    add(name + Figure.CPU_TIME, "ms", (members.processorNanos() - processor) / 1e6 / writes);
    add(name + ", p50", "ms", sinceSent.getValueAtPercentile(50) / 1e6);
    add(name + ", p99", "ms", sinceSent.getValueAtPercentile(99) / 1e6);
    add(name + ", p99 from when due", "ms", sinceDue.getValueAtPercentile(99) / 1e6);
  }

  private void idle(Duration length) throws InterruptedException {
    Thread.sleep(REST);
    Map<File, Long> before = members.wakeUps();
    long processor = members.processorNanos();
    long begin = System.nanoTime();
    Thread.sleep(length);
    double share = (double) (members.processorNanos() - processor) / (System.nanoTime() - begin);
    add("idle, share of one core", "%", share * 100);
    Map<File, Long> wakeUps = members.wakeUps();
    wakeUps.replaceAll((thread, count) -> count - before.getOrDefault(thread, 0L));
    if (!wakeUps.isEmpty()) {
      double sum = wakeUps.values().stream().mapToLong(Long::longValue).sum();
      add("idle, wake-ups a second", "", sum / length.toSeconds());
    }
    add("idle, memory of a member", "MB", members.residentBytes() / 1e6);
  }

  private static void put(ManagedChannel member, int number) {
    PutRequest request =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("ordinary-" + number % KEYS))
            .setValue(ByteString.copyFromUtf8(Store.VALUE))
            .build();
    var _ = KVGrpc.newBlockingStub(member).withDeadlineAfter(30, TimeUnit.SECONDS).put(request);
  }

  private void add(String name, String unit, double value) {
    figures.add(new Figure(members.store(), name, unit, value));
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
