package sys.storage.harness.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.picture.Bars;
import sys.storage.harness.testbed.picture.Curves;
import sys.storage.harness.testbed.picture.Curves.Curve;
import sys.storage.harness.testbed.picture.Curves.Point;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.kv.KvClient;
import sys.storage.raft.client.kv.KvClientOptions;

/**
 * Measures throughput and latency on an undisturbed cluster. The clients first send requests back
 * to back, to find the peak rate. They then send at fixed fractions of that rate, where latencies
 * are meaningful.
 */
final class SteadyState {

  private static final int MOST_IN_FLIGHT = 64;
  private static final List<Integer> PERCENT_OF_MOST = List.of(25, 50, 75, 90);

  /** The extra workloads of a full run: read-write mixes, hot keys, and small and large values. */
  private static final List<Demand> OTHERS =
      List.of(
          new Demand(MOST_IN_FLIGHT, 50),
          new Demand(MOST_IN_FLIGHT, 95),
          new Demand(MOST_IN_FLIGHT, 50).zipf(),
          Demand.writes(MOST_IN_FLIGHT).values(16),
          Demand.writes(MOST_IN_FLIGHT).values(4 << 10),
          Demand.writes(MOST_IN_FLIGHT).values(64 << 10));

  private final Members members;
  private final Terminal terminal;
  private final Results results;
  private final BenchOptions options;
  private final List<Rate> rates = new ArrayList<>();

  /**
   * The runs of each measurement, by name. A paced measurement is named after its fraction of the
   * peak rate, because the absolute target rate differs between runs.
   */
  private final Map<String, List<Rate>> groups = new LinkedHashMap<>();

  SteadyState(Members members, Terminal terminal, Results results, BenchOptions options) {
    this.members = members;
    this.terminal = terminal;
    this.results = results;
    this.options = options;
  }

  void run() throws IOException, InterruptedException {
    try (var client = members.access().client(KvClientOptions.of(members.apiAddresses()))) {
      terminal.progress("  warming up …");
      PacedLoad.run(
          client,
          Demand.writes(MOST_IN_FLIGHT),
          Duration.ZERO,
          Duration.ofSeconds(options.quick() ? 20 : 60));
      terminal.eraseProgress();
      for (int run = 0; run < options.runs(); run++) {
        measure(client, Demand.writes(1));
        measure(client, Demand.writes(8));
        Rate most = measure(client, Demand.writes(MOST_IN_FLIGHT));
        measure(client, new Demand(MOST_IN_FLIGHT, 100));
        for (int percent : PERCENT_OF_MOST) {
          int perSecond = (int) Math.max(1, most.perSecond() * percent / 100);
          measure(
              client,
              "writes, %d %% of the most are due".formatted(percent),
              Demand.writes(4 * MOST_IN_FLIGHT).due(perSecond));
        }
        for (Demand demand : options.quick() ? List.<Demand>of() : OTHERS) {
          measure(client, demand);
        }
      }
    }
  }

  private Rate measure(KvClient client, Demand demand) throws IOException, InterruptedException {
    return measure(client, demand.text(), demand);
  }

  private Rate measure(KvClient client, String name, Demand demand)
      throws IOException, InterruptedException {
    terminal.progress("  %s …".formatted(demand.text()));
    Rate rate =
        PacedLoad.run(
            client, demand, Duration.ofSeconds(1), Duration.ofSeconds(options.quick() ? 5 : 10));
    terminal.eraseProgress();
    terminal.line("  %-34s %s".formatted(demand.text(), rate.text()));
    rates.add(rate);
    groups.computeIfAbsent(name, _ -> new ArrayList<>()).add(rate);
    results.write("throughput-vs-qps.json", throughput(), rates);
    results.write("latency-percentiles.json", latencies(), rates);
    draw();
    return rate;
  }

  private void draw() throws IOException {
    var most = new ArrayList<Bars.Bar>();
    var p50 = new ArrayList<Point>();
    var p99 = new ArrayList<Point>();
    groups.forEach((name, group) -> {
      Spread perSecond = Spread.of(group, Rate::perSecond);
      if (group.getFirst().demand().perSecond() == 0) {
        most.add(perSecond.bar(name, 0, "%,.0f/s"));
      } else {
        p50.add(new Point(perSecond.median(), Spread.of(group, Rate::p50Millis).median()));
        p99.add(new Point(perSecond.median(), Spread.of(group, Rate::p99Millis).median()));
      }
    });
    results.draw("throughput-vs-qps", "Operations per second at the maximum rate", most);
    if (!p50.isEmpty()) {
      results.show(
          "latency-percentiles",
          Curves.draw(
              "Write latency at fixed rates",
              "writes per second",
              "ms",
              List.of(new Curve("p50", p50), new Curve("p99", p99)),
              results.footer()));
    }
  }

  /**
   * Returns the operations per second of each measurement. For a paced measurement, returns the
   * achieved fraction of the target rate instead.
   */
  private Map<String, Spread> throughput() {
    var spreads = new LinkedHashMap<String, Spread>();
    groups.forEach((name, group) ->
        spreads.put(
            name,
            Spread.of(
                group,
                rate ->
                    rate.demand().perSecond() == 0
                        ? rate.perSecond()
                        : rate.perSecond() / rate.demand().perSecond())));
    return spreads;
  }

  private Map<String, Spread> latencies() {
    var spreads = new LinkedHashMap<String, Spread>();
    groups.forEach((name, group) -> spreads.put(name, Spread.of(group, Rate::p99Millis)));
    return spreads;
  }
}
