package sys.storage.harness.lab.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sys.storage.harness.lab.compare.Figure;
import sys.storage.harness.lab.compare.NewClusters;
import sys.storage.harness.lab.picture.Bars;
import sys.storage.harness.lab.terminal.Terminal;

/** Compares with etcd on new, lightly loaded clusters, which is what a user sees first. */
final class Ordinary {

  private static final String CPU_TIME = ", CPU time for each";

  private final NewClusters clusters;
  private final Terminal terminal;
  private final Results results;
  private final List<Figure> figures = new ArrayList<>();

  Ordinary(NewClusters clusters, Terminal terminal, Results results) {
    this.clusters = clusters;
    this.terminal = terminal;
    this.results = results;
  }

  void run(BenchOptions options) throws IOException, InterruptedException {
    Duration length = Duration.ofSeconds(options.quick() ? 5 : 15);
    Duration steady = Duration.ofSeconds(options.quick() ? 15 : 75);
    for (int run = 0; run < options.runs(); run++) {
      terminal.progress("  measuring a new RaftCluster …");
      List<Figure> ours = clusters.useOurs(steady, length);
      terminal.progress("  measuring a new etcd cluster …");
      List<Figure> peer = clusters.useEtcd(steady, length);
      terminal.eraseProgress();
      for (int i = 0; i < ours.size(); i++) {
        show(ours.get(i), peer.get(i));
      }
      figures.addAll(ours);
      figures.addAll(peer);
      results.write("ordinary.json", spreads(), figures);
      draw(ours.getFirst().store());
    }
  }

  private void show(Figure ours, Figure peer) {
    terminal.line(
        String.format(
            Locale.ROOT,
            "  %-72s %,9.2f %-2s  etcd %,9.2f %-2s  %.2f times",
            ours.name(),
            ours.value(),
            ours.unit(),
            peer.value(),
            peer.unit(),
            ours.value() / peer.value()));
  }

  private Map<String, Spread> spreads() {
    var runs = new LinkedHashMap<String, List<Figure>>();
    figures.forEach(
        figure ->
            runs.computeIfAbsent(figure.store() + ": " + figure.name(), _ -> new ArrayList<>())
                .add(figure));
    var spreads = new LinkedHashMap<String, Spread>();
    runs.forEach((name, values) -> spreads.put(name, Spread.of(values, Figure::value)));
    return spreads;
  }

  /** Draws the CPU time per write, both in a cluster's first minute and later. */
  private void draw(String ours) throws IOException {
    List<Bars.Bar> bars =
        spreads().entrySet().stream()
            .filter(spread -> spread.getKey().endsWith(CPU_TIME))
            .map(
                spread ->
                    spread
                        .getValue()
                        .bar(
                            spread.getKey().replace(CPU_TIME, ""),
                            spread.getKey().startsWith(ours) ? 0 : 1,
                            "%.1f ms"))
            .toList();
    results.draw("ordinary", "CPU time per write in new clusters", bars);
  }
}
