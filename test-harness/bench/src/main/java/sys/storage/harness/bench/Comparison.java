package sys.storage.harness.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import sys.storage.harness.bench.compare.Access;
import sys.storage.harness.bench.compare.Contender;
import sys.storage.harness.bench.compare.Rivals;
import sys.storage.harness.bench.compare.Sample;
import sys.storage.harness.testbed.picture.Bars;
import sys.storage.harness.testbed.terminal.Terminal;

/**
 * Compares write and read throughput with etcd. The stores are measured in turns, because on a
 * shared machine only results from the same minute are comparable.
 */
final class Comparison {

  private static final List<Integer> WRITERS = List.of(1, 8, 64, 256);
  private static final int READERS = 64;
  private static final int LEAST_WARM_UPS = 4;
  private static final int MOST_WARM_UPS = 24;
  private static final int VAIN_WARM_UPS = 3;
  private static final double FASTER = 1.05;

  private final Rivals rivals;
  private final Terminal terminal;
  private final Results results;
  private final List<Sample> samples = new ArrayList<>();
  private final Map<String, List<Double>> ratios = new LinkedHashMap<>();

  Comparison(Rivals rivals, Terminal terminal, Results results) {
    this.rivals = rivals;
    this.terminal = terminal;
    this.results = results;
  }

  void run(BenchOptions options) throws IOException, InterruptedException {
    Duration writeTime = Duration.ofSeconds(options.quick() ? 5 : 10);
    Duration readTime = writeTime.dividedBy(2);
    try (var _ = rivals.stores().begin()) {
      terminal.progress("  starting the stores …");
      List<Contender> contenders = rivals.start();
      for (Contender contender : contenders) {
        terminal.progress("  warming up %s …".formatted(contender.name()));
        warmUp(contender, writeTime, options.quick() ? LEAST_WARM_UPS : MOST_WARM_UPS);
        contender.measure(Access.READ, READERS, writeTime);
        contender.measure(Access.LOCAL_READ, READERS, readTime);
      }
      terminal.eraseProgress();
      for (int run = 0; run < options.runs(); run++) {
        for (int clients : WRITERS) {
          compare(contenders, Access.WRITE, clients, writeTime);
        }
        compare(contenders, Access.READ, READERS, readTime);
        compare(contenders, Access.LOCAL_READ, READERS, readTime);
      }
    }
  }

  /** Writes until the throughput stops rising, which can take minutes for a store on the JVM. */
  private static void warmUp(Contender contender, Duration length, int most)
      throws IOException, InterruptedException {
    double fastest = 0;
    int inVain = 0;
    for (int round = 0; round < most && inVain < VAIN_WARM_UPS; round++) {
      double now = contender.measure(Access.WRITE, READERS, length).perSecond();
      inVain = now < fastest * FASTER ? inVain + 1 : 0;
      fastest = Math.max(fastest, now);
    }
  }

  private void compare(List<Contender> contenders, Access access, int clients, Duration length)
      throws IOException, InterruptedException {
    var round = new ArrayList<Sample>();
    terminal.line("  %s, %d in flight".formatted(access, clients));
    for (Contender contender : contenders) {
      terminal.progress("    %s …".formatted(contender.name()));
      round.add(contender.measure(access, clients, length));
      terminal.eraseProgress();
      terminal.line("    " + round.getLast().text());
    }
    Sample peer = round.getLast();
    for (Sample ours : round.subList(0, round.size() - 1)) {
      double ratio = ours.perSecond() / peer.perSecond();
      terminal.line("    %s: %.2f times %s".formatted(ours.store(), ratio, peer.store()));
      ratios.computeIfAbsent(ours.name() + ", ratio", _ -> new ArrayList<>()).add(ratio);
    }
    samples.addAll(round);
    results.write("comparison.json", summary(), samples);
    draw();
  }

  /**
   * Summarises the ratio of each store's throughput to etcd's, which is computed for each round.
   */
  private Map<String, Spread> summary() {
    var spreads = new LinkedHashMap<String, Spread>();
    ratios.forEach((name, rounds) -> spreads.put(name, Spread.of(rounds, ratio -> ratio)));
    return spreads;
  }

  private void draw() throws IOException {
    List<Sample> writes =
        samples.stream().filter(sample -> sample.access() == Access.WRITE).toList();
    List<Sample> reads =
        samples.stream().filter(sample -> sample.access() != Access.WRITE).toList();
    results.draw(
        "comparison",
        "Writes per second, compared with etcd",
        bars(writes, Sample::perSecond, "%,.0f/s"));
    results.draw(
        "comparison-cost",
        "CPU time per write, all members together",
        bars(writes, Sample::processorMicros, "%,.0f us"));
    if (!reads.isEmpty()) {
      results.draw(
          "comparison-reads",
          "Reads per second, compared with etcd",
          bars(reads, Sample::perSecond, "%,.0f/s"));
    }
  }

  /** Returns one bar for each measurement, covering all of its rounds. */
  private static List<Bars.Bar> bars(
      List<Sample> samples, ToDoubleFunction<Sample> figure, String format) {
    List<String> stores = samples.stream().map(Sample::store).distinct().toList();
    var rounds = new LinkedHashMap<String, List<Sample>>();
    samples.forEach(
        sample -> rounds.computeIfAbsent(sample.name(), _ -> new ArrayList<>()).add(sample));
    return rounds.entrySet().stream()
        .map(round ->
            Spread.of(round.getValue(), figure)
                .bar(round.getKey(), stores.indexOf(round.getValue().getFirst().store()), format))
        .toList();
  }
}
