package sys.storage.harness.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.stream.Collectors;
import sys.storage.harness.bench.compare.CostGrowth;
import sys.storage.harness.bench.compare.LoadedStore;
import sys.storage.harness.bench.compare.StoreStarter;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.bench.compare.Workload;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Shows how the CPU time per operation of a warm cluster grows with idle clients, leases and keys.
 */
final class Growth {

  private Growth() {}

  static void run(StoreStarter stores, Terminal terminal, Results results, int runs)
      throws IOException, InterruptedException {
    var measured = new ArrayList<CostGrowth.Growth>();
    for (int run = 1; run <= runs; run++) {
      try (var _ = stores.begin()) {
        terminal.line("  run %d of %d: warming up, about a minute …".formatted(run, runs));
        LoadedStore store = LoadedStore.start(stores, Kind.RAFTCLUSTER);
        store.measure(Workload.WARM_UP);
        new CostGrowth(
                store,
                it -> {
                  measured.add(it);
                  terminal.line(
                      String.format(
                          Locale.ROOT,
                          "  %-46s from %,6.0f to %,6.0f µs  %.2f times",
                          it.name(),
                          it.smallMicros(),
                          it.largeMicros(),
                          ratio(it)));
                })
            .measure();
        results.write(
            "growth.json",
            measured.stream()
                .collect(
                    Collectors.groupingBy(
                        CostGrowth.Growth::name,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(
                            Collectors.toList(), same -> Spread.of(same, Growth::ratio)))),
            measured);
      }
    }
  }

  private static double ratio(CostGrowth.Growth growth) {
    return growth.largeMicros() / growth.smallMicros();
  }
}
