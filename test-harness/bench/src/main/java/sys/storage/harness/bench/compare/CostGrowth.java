package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.function.Consumer;

/** Measures how the CPU time per operation grows with idle clients, leases and keys. */
public final class CostGrowth {

  private static final int KEYS_PER_TXN = 100;
  private static final String SMALL_KEYS = " --key-size=16 --val-size=8";
  private static final Duration SNAPSHOT_INTERVAL = Duration.ofSeconds(30);

  private final LoadedStore store;
  private final Consumer<Growth> results;

  /** The members' CPU time per operation in the smaller setting and in the larger one. */
  public record Growth(String name, double smallMicros, double largeMicros) {}

  /**
   * Prepares the measurements.
   *
   * @param store must be warm, and must not require TLS
   */
  public CostGrowth(LoadedStore store, Consumer<Growth> results) {
    this.store = store;
    this.results = results;
  }

  /** Leaves 20,000 leases and a million keys in the store. */
  public void measure() throws IOException, InterruptedException {
    putsBeside("2,000 idle watch streams", clients -> clients.addWatchStreams(2_000));
    putsBeside("20,000 idle watch streams", clients -> clients.addWatchStreams(20_000));
    putsBeside("1,000 lock waiters", clients -> clients.addLockWaiters(1_000));
    results.accept(
        new Growth(
            "lease-keepalive, from 2,000 to 20,000 leases",
            renewalsAmong(2_000),
            renewalsAmong(20_000)));
    double puts = putsAmong(100_000);
    double ranges = withSnapshot(Workload.RANGE);
    results.accept(new Growth("put, from 100,000 to 1,000,000 keys", puts, putsAmong(1_000_000)));
    results.accept(
        new Growth("range, from 100,000 to 1,000,000 keys", ranges, withSnapshot(Workload.RANGE)));
  }

  private void putsBeside(String others, Consumer<IdleClients> add)
      throws IOException, InterruptedException {
    double alone = settled(Workload.PUT);
    try (var clients = new IdleClients(store.addresses())) {
      add.accept(clients);
      double beside = settled(Workload.PUT);
      clients.requireNoFailure();
      results.accept(new Growth("put, beside " + others, alone, beside));
    }
  }

  private double renewalsAmong(int leases) throws IOException, InterruptedException {
    try (var clients = new IdleClients(store.addresses())) {
      clients.addLeases(leases - clients.leasesInStore());
    }
    return settled(Workload.KEEP_ALIVE);
  }

  private double putsAmong(int keys) throws IOException, InterruptedException {
    String space = "--key-space-size=" + keys + SMALL_KEYS;
    // The workload txn-put writes its keys in sequence, so this run writes each key once.
    store.measure(
        new Workload("txn-put", keys / KEYS_PER_TXN, "--txn-ops=" + KEYS_PER_TXN + " " + space));
    return withSnapshot(new Workload("put", Workload.PUT.operations(), space));
  }

  /**
   * Returns the mean over the members' default snapshot interval. A snapshot of a million keys
   * costs more than one run, so a single run would either miss that cost or overstate it.
   */
  private double withSnapshot(Workload workload) throws IOException, InterruptedException {
    store.measure(workload);
    var micros = new DoubleSummaryStatistics();
    long start = System.nanoTime();
    while (System.nanoTime() - start < SNAPSHOT_INTERVAL.toNanos()) {
      micros.accept(store.measure(workload));
    }
    return micros.getAverage();
  }

  /** Discards a first run, in which the members still finish the work of the previous step. */
  private double settled(Workload workload) throws IOException, InterruptedException {
    store.measure(workload);
    return store.measure(workload);
  }
}
