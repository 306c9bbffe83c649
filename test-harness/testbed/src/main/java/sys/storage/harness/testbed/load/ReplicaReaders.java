package sys.storage.harness.testbed.load;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.harness.testbed.history.HistoryRecorder;
import sys.storage.raft.client.kv.KvClientOptions;

/**
 * One client for each read replica, which reads the keys of a {@link Load} linearizably and records
 * the reads in its history. The clients use the etcd API, because {@code KvClient} would turn to
 * the leader when a replica does not answer.
 */
public final class ReplicaReaders implements AutoCloseable {

  private static final Duration DEADLINE = Duration.ofSeconds(1);

  /** Higher than the number of any client of a load. */
  private static final int FIRST_CLIENT = 1_000;

  private final LoadOptions load;
  private final HistoryRecorder history;
  private final ClientAccess entry;
  private final AtomicLongArray answered;
  private final List<Thread> threads;
  private volatile List<URI> replicas;
  private volatile boolean stopped;

  /**
   * Starts the clients.
   *
   * @param load supplies the number of keys and the pause between two reads
   * @param replicas {@code http://host:8080} of each replica
   */
  public ReplicaReaders(
      LoadOptions load, HistoryRecorder history, ClientAccess entry, List<URI> replicas) {
    this.load = load;
    this.history = history;
    this.entry = entry;
    this.replicas = List.copyOf(replicas);
    this.answered = new AtomicLongArray(replicas.size());
    this.threads =
        IntStream.range(0, replicas.size())
            .mapToObj(replica -> Thread.ofPlatform().daemon().start(() -> read(replica)))
            .toList();
  }

  /** Gives the clients the current addresses of the same replicas, in the same order. */
  public void endpoints(List<URI> now) {
    replicas = List.copyOf(now);
  }

  /** The number of successful reads at the replica with this position. */
  public long answered(int replica) {
    return answered.get(replica);
  }

  private void read(int replica) {
    var random = new Random(replica);
    while (!stopped) {
      URI address = replicas.get(replica);
      var options = new KvClientOptions(List.of(address), DEADLINE, DEADLINE);
      try (var access = new EtcdAccess(options, entry, EtcdAccess.PORT)) {
        var client = new RecordedClient(FIRST_CLIENT + replica, history, () -> access);
        while (!stopped && replicas.get(replica).equals(address)) {
          if (client.get(Load.key(random.nextInt(load.keys()))).seen().isPresent()) {
            answered.incrementAndGet(replica);
          }
          LockSupport.parkNanos(load.interval().toNanos());
        }
      }
    }
  }

  /** Returns when each client has finished its last read. */
  @Override
  public void close() {
    stopped = true;
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
