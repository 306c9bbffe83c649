package sys.storage.harness.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import sys.storage.harness.bench.BenchOptions.Part;
import sys.storage.harness.bench.compare.Figure;
import sys.storage.harness.bench.compare.StoreStarter.Kind;
import sys.storage.harness.testbed.picture.Bars;
import sys.storage.harness.testbed.terminal.Terminal;

/** Repeats one measurement on new clusters of each store, and sets the figures side by side. */
final class SideBySide {

  /** Measures one store. It returns the same figures, in the same order, for each store. */
  interface Measurement {
    List<Figure> of(Kind store, boolean quick, Consumer<String> progress)
        throws IOException, InterruptedException;
  }

  private final Part part;
  private final Terminal terminal;
  private final Results results;
  private final List<Figure> figures = new ArrayList<>();

  SideBySide(Part part, Terminal terminal, Results results) {
    this.part = part;
    this.terminal = terminal;
    this.results = results;
  }

  void run(BenchOptions options, Measurement measurement) throws IOException, InterruptedException {
    for (int run = 1; run <= options.runs(); run++) {
      var stores = new ArrayList<List<Figure>>();
      for (Kind kind : options.stores().stream().sorted().toList()) {
        terminal.line("  run %d of %d: %s".formatted(run, options.runs(), kind));
        stores.add(measurement.of(kind, options.quick(), step -> terminal.line("    " + step)));
        figures.addAll(stores.getLast());
        results.write(part + ".json", spreads(), figures);
        draw(figures.getFirst().store());
      }
      for (int row = 0; row < stores.getFirst().size(); row++) {
        terminal.line(line(stores, row));
      }
    }
  }

  private static String line(List<List<Figure>> stores, int row) {
    Figure first = stores.getFirst().get(row);
    Figure peer = stores.getLast().get(row);
    String line =
        String.format(
            Locale.ROOT, "  %-72s %,9.2f %-2s", first.name(), first.value(), first.unit());
    if (stores.size() > 1) {
      line += String.format(Locale.ROOT, "  etcd %,9.2f %-2s", peer.value(), peer.unit());
      if (peer.value() > 0) {
        line += String.format(Locale.ROOT, "  %.2f times", first.value() / peer.value());
      }
    }
    return line;
  }

  private Map<String, Spread> spreads() {
    var runs = new LinkedHashMap<String, List<Figure>>();
    figures.forEach(figure ->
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
            .filter(spread -> spread.getKey().endsWith(Figure.CPU_TIME))
            .map(spread ->
                spread
                    .getValue()
                    .bar(
                        spread.getKey().replace(Figure.CPU_TIME, ""),
                        spread.getKey().startsWith(ours) ? 0 : 1,
                        "%.1f ms"))
            .toList();
    if (!bars.isEmpty()) {
      results.draw(part.toString(), part + ": CPU time per write in new clusters", bars);
    }
  }
}
