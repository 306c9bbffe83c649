package sys.storage.harness.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;
import sys.storage.raft.client.kv.KvReply;
import sys.storage.raft.client.kv.Outcome;

/**
 * Clients that write each key only once, and remember which writes were acknowledged. No write
 * overwrites an earlier one, so every lost write can be identified. Thread-safe.
 */
final class Writers implements AutoCloseable {

  private static final int CLIENTS = 4;
  private static final int PAGE_KEYS = 1_000;
  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  private final String prefix;
  private final KvClient client;
  private final List<Thread> threads;
  private final List<Write> acknowledged = new ArrayList<>();
  private final AtomicLong begun = new AtomicLong();
  private volatile String failure = "no write has failed";
  private volatile boolean stopped;

  /**
   * An acknowledged write.
   *
   * @param atNanos the time of the acknowledgement, from {@link System#nanoTime}
   */
  record Write(String key, String value, long revision, long atNanos) {}

  /**
   * Starts the clients.
   *
   * @param prefix the key prefix, which no other client may use
   */
  Writers(String prefix, List<URI> endpoints) {
    this.prefix = prefix;
    this.client = new KvClient(new KvClientOptions(endpoints, DEADLINE, DEADLINE));
    this.threads =
        IntStream.range(0, CLIENTS).mapToObj(_ -> Thread.ofVirtual().start(this::write)).toList();
  }

  private void write() {
    while (!stopped) {
      long number = begun.incrementAndGet();
      String key = prefix + number;
      String value = "value-" + number;
      Outcome<KvReply.Written> outcome = client.put(key, value.getBytes(UTF_8));
      if (outcome instanceof Outcome.Done<KvReply.Written>(KvReply.Written written)) {
        acknowledge(key, value, written.revision());
      }
      PacedLoad.failure(outcome).ifPresent(reason -> failure = reason);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private synchronized void acknowledge(String key, String value, long revision) {
    acknowledged.add(new Write(key, value, revision, System.nanoTime()));
  }

  /** Returns the acknowledged writes, in the order of their acknowledgement. */
  synchronized List<Write> acknowledged() {
    return List.copyOf(acknowledged);
  }

  synchronized int count() {
    return acknowledged.size();
  }

  /** Returns the number of writes started. The client may make several attempts at each write. */
  long begun() {
    return begun.get();
  }

  /** Waits until the given number of further writes have been acknowledged. */
  void awaitMore(int writes) {
    int wanted = count() + writes;
    Await.until(
        "%d more acknowledged writes".formatted(writes),
        Bench.READY_WITHIN,
        () -> count() >= wanted,
        () -> failure);
  }

  /** Returns the longest gap between acknowledgements since {@link #count} had the given value. */
  synchronized double longestPauseMillis(int since) {
    return IntStream.range(Math.max(1, since), acknowledged.size())
            .mapToLong(i -> acknowledged.get(i).atNanos() - acknowledged.get(i - 1).atNanos())
            .max()
            .orElse(0)
        / 1e6;
  }

  /** Returns the writes acknowledged so far that the given primary does not have. */
  List<Write> missingAt(Site primary) {
    List<Write> expected = acknowledged();
    var stored = new HashMap<String, String>();
    try (KvClient reader = primary.client()) {
      Optional<String> after = Optional.empty();
      do {
        Outcome<KvReply.Page> outcome = reader.range(prefix, after, PAGE_KEYS, Optional.empty());
        if (!(outcome instanceof Outcome.Done<KvReply.Page>(KvReply.Page page))) {
          throw new StepFailed("cannot read the keys of %s: %s".formatted(primary.name(), outcome));
        }
        page.items().forEach(item -> stored.put(item.key(), new String(item.bytes(), UTF_8)));
        after = page.more() ? Optional.of(page.items().getLast().key()) : Optional.empty();
      } while (after.isPresent());
    }
    return expected.stream().filter(it -> !it.value().equals(stored.get(it.key()))).toList();
  }

  /**
   * @param problem what is wrong with the writes
   * @throws StepFailed unless the list is empty
   */
  static void requireNone(List<Write> writes, String problem) {
    if (!writes.isEmpty()) {
      throw new StepFailed(
          "%,d acknowledged writes %s; the first is %s at revision %d"
              .formatted(
                  writes.size(), problem, writes.getFirst().key(), writes.getFirst().revision()));
    }
  }

  /** Returns when each client has finished its last write. */
  void stop() {
    stopped = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    stop();
    client.close();
  }
}
