package sys.storage.harness.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import sys.storage.harness.bench.compare.CostGrowth;
import sys.storage.harness.bench.compare.LoadedStore;
import sys.storage.harness.bench.compare.StorePair;
import sys.storage.harness.bench.compare.StoreStarter;
import sys.storage.harness.bench.compare.Workload;
import sys.storage.harness.testbed.picture.Bars;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Compares the members' CPU time per operation with etcd's, under the workloads of etcd's own
 * benchmark program. Throughput would mostly measure that program, because it shares the machine.
 */
final class Workloads {

  private static final int ROUNDS = 7;
  private static final int QUICK_ROUNDS = 2;

  private final StoreStarter stores;
  private final Terminal terminal;
  private final Results results;
  private final BenchOptions options;
  private final List<Measurement> measurements = new ArrayList<>();

  /**
   * The CPU time of a RaftCluster's members per operation.
   *
   * @param baseline what the time is compared with
   */
  record Measurement(String name, double micros, String baseline, double baselineMicros) {
    double ratio() {
      return micros / baselineMicros;
    }
  }

  Workloads(StoreStarter stores, Terminal terminal, Results results, BenchOptions options) {
    this.stores = stores;
    this.terminal = terminal;
    this.results = results;
    this.options = options;
  }

  void run() throws IOException, InterruptedException {
    try (var _ = stores.begin()) {
      for (int run = 0; run < options.runs(); run++) {
        LoadedStore warm = compare(false);
        terminal.progress("  measuring with idle clients, many leases and many keys …");
        new CostGrowth(
                warm,
                it -> add(new Measurement(it.name(), it.largeMicros(), "before", it.smallMicros())))
            .measure();
        save();
        compare(true);
      }
    }
    if (options.runs() > 1) {
      terminal.line("  medians of %d runs:".formatted(options.runs()));
      ratios()
          .forEach(
              (name, ratio) -> terminal.line("  %-46s %s".formatted(name, ratio.text("times"))));
    }
  }

  /** Runs all rounds on a new pair of clusters, and returns the RaftCluster. */
  private LoadedStore compare(boolean secure) throws IOException, InterruptedException {
    terminal.progress("  starting both stores and warming up, about a minute …");
    StorePair pair = StorePair.start(stores, secure);
    pair.ours().measure(Workload.WARM_UP);
    for (int round = 1; round <= rounds(); round++) {
      for (Workload workload : Workload.ROUND) {
        String name = workload.name() + (secure ? ", TLS and users" : "") + suffix(round);
        terminal.progress("  " + name + " …");
        add(
            new Measurement(
                name,
                pair.ours().measure(workload),
                pair.etcd().name(),
                pair.etcd().measure(workload)));
        save();
      }
    }
    return pair.ours();
  }

  private int rounds() {
    return options.quick() ? QUICK_ROUNDS : ROUNDS;
  }

  private static String suffix(int round) {
    return ", round " + round;
  }

  private void add(Measurement it) {
    measurements.add(it);
    terminal.eraseProgress();
    terminal.line(
        String.format(
            Locale.ROOT,
            "  %-46s %,6.0f µs  %-12s %,6.0f µs  %.2f times",
            it.name(),
            it.micros(),
            it.baseline(),
            it.baselineMicros(),
            it.ratio()));
  }

  private Map<String, Spread> ratios() {
    return measurements.stream()
        .collect(
            Collectors.groupingBy(
                Measurement::name,
                LinkedHashMap::new,
                Collectors.collectingAndThen(
                    Collectors.toList(), runs -> Spread.of(runs, Measurement::ratio))));
  }

  private void save() throws IOException {
    Map<String, Spread> ratios = ratios();
    results.write("workloads.json", ratios, measurements);
    List<Bars.Bar> lastRound =
        ratios.entrySet().stream()
            .filter(it -> it.getKey().endsWith(suffix(rounds())))
            .map(it -> it.getValue().bar(it.getKey(), 0, "%.2f"))
            .toList();
    if (!lastRound.isEmpty()) {
      results.draw("workloads", "CPU time per operation, as a multiple of etcd's", lastRound);
    }
  }
}
