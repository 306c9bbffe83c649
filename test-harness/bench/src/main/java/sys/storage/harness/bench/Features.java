package sys.storage.harness.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import sys.storage.harness.bench.compare.EtcdMembers;
import sys.storage.harness.bench.compare.FeatureClient;
import sys.storage.harness.bench.compare.StoreStarter;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Compares the time of each feature of the etcd API with etcd's, on new clusters. The stores take
 * turns, because on a shared machine only results from the same minute are comparable.
 */
final class Features {

  private static final int ROUNDS = 4;
  private static final int QUICK_ROUNDS = 2;

  /** No ratio counts as less in the mean, so that a few features cannot make up for the others. */
  private static final double LOWEST_RATIO = 0.1;

  private final StoreStarter stores;
  private final Terminal terminal;
  private final Results results;
  private final BenchOptions options;
  private final List<Timing> timings = new ArrayList<>();

  /** The milliseconds of each round of a feature. */
  record Timing(String name, List<Double> ours, List<Double> etcd) {

    double firstRatio() {
      return ours.getFirst() / etcd.getFirst();
    }

    double laterRatio() {
      return later(ours) / later(etcd);
    }

    private static double later(List<Double> rounds) {
      return Spread.of(rounds.subList(1, rounds.size()), millis -> millis).median();
    }
  }

  Features(StoreStarter stores, Terminal terminal, Results results, BenchOptions options) {
    this.stores = stores;
    this.terminal = terminal;
    this.results = results;
    this.options = options;
  }

  void run() throws IOException, InterruptedException {
    for (int run = 1; run <= options.runs(); run++) {
      try (var _ = stores.begin()) {
        terminal.line(
            "  run %d of %d: starting and filling both stores …".formatted(run, options.runs()));
        compare(new FeatureClient(stores));
      }
    }
    if (options.runs() > 1) {
      terminal.line("  later rounds, medians of %d runs:".formatted(options.runs()));
      ratios()
          .forEach(
              (name, ratio) -> terminal.line("  %-42s %s".formatted(name, ratio.text("times"))));
    }
    terminal.line(
        String.format(
            Locale.ROOT,
            "  geometric mean of the later rounds: %.2f times etcd's time",
            mean(ratios().values())));
  }

  private void compare(FeatureClient client) throws IOException, InterruptedException {
    EtcdMembers ours = client.start(Kind.RAFTCLUSTER);
    EtcdMembers etcd = client.start(Kind.ETCD);
    terminal.line(
        "  %-42s %11s %12s %12s %6s".formatted("", "first ratio", "later", etcd.store(), "ratio"));
    for (String feature : client.features()) {
      var timing = new Timing(feature, new ArrayList<>(), new ArrayList<>());
      terminal.progress("  " + feature + " …");
      for (int round = 0; round < (options.quick() ? QUICK_ROUNDS : ROUNDS); round++) {
        timing.ours().add(client.millis(ours, feature));
        timing.etcd().add(client.millis(etcd, feature));
      }
      add(timing);
    }
  }

  private void add(Timing it) throws IOException {
    timings.add(it);
    terminal.eraseProgress();
    terminal.line(
        String.format(
            Locale.ROOT,
            "  %-42s %11.2f %,9.0f ms %,9.0f ms %6.2f",
            it.name(),
            it.firstRatio(),
            Timing.later(it.ours()),
            Timing.later(it.etcd()),
            it.laterRatio()));
    Map<String, Spread> ratios = ratios();
    results.write("features.json", ratios, timings);
    results.draw(
        "features",
        "Time of each feature, as a multiple of etcd's",
        ratios.entrySet().stream()
            .map(ratio -> ratio.getValue().bar(ratio.getKey(), 0, "%.2f"))
            .toList());
  }

  private Map<String, Spread> ratios() {
    return timings.stream()
        .collect(
            Collectors.groupingBy(
                Timing::name,
                LinkedHashMap::new,
                Collectors.collectingAndThen(
                    Collectors.toList(), runs -> Spread.of(runs, Timing::laterRatio))));
  }

  static double mean(Collection<Spread> ratios) {
    return Math.exp(
        ratios.stream()
            .mapToDouble(ratio -> Math.log(Math.max(ratio.median(), LOWEST_RATIO)))
            .average()
            .orElseThrow());
  }
}
