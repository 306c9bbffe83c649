package sys.storage.harness.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import org.HdrHistogram.ConcurrentHistogram;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.Outcome;

/**
 * Generates load whose operations are scheduled at fixed times. Latency is measured from the time
 * when an operation was due, not from the time when it was sent. This avoids coordinated omission:
 * a stalled store also delays all the operations that would have arrived during the stall.
 */
final class PacedLoad {

  private static final int SIGNIFICANT_DIGITS = 3;
  private static final double NANOS_PER_SECOND = 1e9;

  /** One client. A call runs the next operation, and returns the reason if the operation failed. */
  @FunctionalInterface
  interface Caller {
    Optional<String> ask(Random random);
  }

  private final Demand demand;
  private final long startNanos;
  private final long measuredNanos;
  private volatile long endNanos;
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong answered = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private volatile String failure = "it does not answer";
  private final ConcurrentHistogram micros = new ConcurrentHistogram(SIGNIFICANT_DIGITS);

  private PacedLoad(Demand demand, Duration warmUp, Duration length) {
    this.demand = demand;
    this.startNanos = System.nanoTime();
    this.measuredNanos = startNanos + warmUp.toNanos();
    this.endNanos = measuredNanos + length.toNanos();
  }

  /**
   * Runs the workload for the warm-up, and then measures for {@code length}.
   *
   * @throws StepFailed if requests failed and none succeeded
   */
  static Rate run(KvClient client, Demand demand, Duration warmUp, Duration length)
      throws InterruptedException {
    byte[] value = value(demand);
    return run(demand, warmUp, length, _ -> random -> operation(client, demand, value, random));
  }

  /**
   * Runs the workload with custom clients.
   *
   * @param callers creates the client with a given number
   */
  static Rate run(Demand demand, Duration warmUp, Duration length, IntFunction<Caller> callers)
      throws InterruptedException {
    return new PacedLoad(demand, warmUp, length).measure(callers, () -> {});
  }

  /** Measures for as long as an action takes. */
  static Rate during(KvClient client, Demand demand, Runnable action) throws InterruptedException {
    byte[] value = value(demand);
    return during(demand, random -> operation(client, demand, value, random), action);
  }

  /** Measures a custom client, which must be thread-safe, for as long as an action takes. */
  static Rate during(Demand demand, Caller caller, Runnable action) throws InterruptedException {
    var load = new PacedLoad(demand, Duration.ZERO, Duration.ofHours(1));
    return load.measure(
        _ -> caller,
        () -> {
          try {
            action.run();
          } finally {
            load.endNanos = System.nanoTime();
          }
        });
  }

  private Rate measure(IntFunction<Caller> callers, Runnable meanwhile)
      throws InterruptedException {
    var threads = new ArrayList<Thread>();
    for (int number = 0; number < demand.inFlight(); number++) {
      var random = new Random(number);
      Caller caller = callers.apply(number);
      threads.add(Thread.ofVirtual().start(() -> ask(caller, random)));
    }
    meanwhile.run();
    for (Thread thread : threads) {
      thread.join();
    }
    if (answered.get() == 0 && failed.get() > 0) {
      throw new StepFailed("%s: no request succeeded: %s".formatted(demand.text(), failure));
    }
    return Rate.of(demand, micros, answered.get(), failed.get(), endNanos - measuredNanos);
  }

  static byte[] value(Demand demand) {
    return ".".repeat(demand.valueBytes()).getBytes(UTF_8);
  }

  private void ask(Caller caller, Random random) {
    while (true) {
      long dueNanos = due();
      for (long now = System.nanoTime(); now < dueNanos; now = System.nanoTime()) {
        LockSupport.parkNanos(dueNanos - now);
      }
      if (System.nanoTime() >= endNanos) {
        return;
      }
      Optional<String> reason = caller.ask(random);
      reason.ifPresent(text -> failure = text);
      boolean done = reason.isEmpty();
      long now = System.nanoTime();
      if (done && now >= measuredNanos && now < endNanos) {
        answered.incrementAndGet();
      }
      // Count an operation however late it finishes, or a stall at the end would be missed.
      if (dueNanos >= measuredNanos) {
        if (done) {
          micros.recordValue((now - dueNanos) / 1_000);
        } else {
          failed.incrementAndGet();
        }
      }
    }
  }

  private long due() {
    return demand.perSecond() == 0
        ? System.nanoTime()
        : startNanos + (long) (begun.getAndIncrement() * NANOS_PER_SECOND / demand.perSecond());
  }

  private static Optional<String> operation(
      KvClient client, Demand demand, byte[] value, Random random) {
    String key = key(demand.draw(random));
    return failure(
        random.nextInt(100) < demand.readPercent()
            ? client.get(key, Consistency.LINEARIZABLE)
            : client.put(key, value));
  }

  /** Returns why an operation failed, or empty if it succeeded. */
  static Optional<String> failure(Outcome<?> outcome) {
    return switch (outcome) {
      case Outcome.Done<?> _ -> Optional.empty();
      case Outcome.Refused<?>(var problem) -> Optional.of(problem.detail());
      case Outcome.Unknown<?>(String reason) -> Optional.of(reason);
    };
  }

  static String key(int number) {
    return "bench-%06d".formatted(number);
  }
}
