package sys.storage.harness.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.cluster.Members;
import sys.storage.harness.testbed.picture.Bars;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.kv.BatchOperation;
import sys.storage.raft.client.kv.Condition;
import sys.storage.raft.client.kv.KvClientOptions;

/** Measures how speed and memory depend on value size, connection count and member count. */
final class Scale {

  private static final List<Integer> VALUE_BYTES =
      List.of(100, 1 << 10, 16 << 10, 128 << 10, 1 << 20);
  private static final int LARGE_IN_FLIGHT = 8;
  private static final List<Integer> CONNECTIONS = List.of(10, 100, 1_000, 5_000);

  /** The total rate of all connections, which is low enough that no connection is ever busy. */
  private static final int WRITES_PER_SECOND = 1_000;

  private static final List<Integer> MEMBERS = List.of(3, 5, 7, 9);
  private static final int IN_FLIGHT = 64;
  private static final int KEYS_AT_ONCE = 1_000;

  private final Cluster cluster;
  private final Members members;
  private final Terminal terminal;
  private final Results results;
  private final Duration length;
  private final List<Step> steps = new ArrayList<>();

  Scale(
      Cluster cluster, Members members, Terminal terminal, Results results, BenchOptions options) {
    this.cluster = cluster;
    this.members = members;
    this.terminal = terminal;
    this.results = results;
    this.length = Duration.ofSeconds(options.quick() ? 5 : 10);
  }

  /**
   * The result of one measurement.
   *
   * @param memoryBytes the resident memory of the leader after the measurement
   */
  private record Step(String name, Rate rate, long memoryBytes) {}

  void run() throws IOException, InterruptedException {
    if ("http".equals(Leader.of(members).api().getScheme())) {
      for (int connections : CONNECTIONS) {
        connect(connections);
      }
    }
    for (int count : MEMBERS) {
      terminal.progress("  %d members …".formatted(count));
      cluster.scale(count);
      cluster.awaitReady(count, Bench.READY_WITHIN);
      measure("%d members".formatted(count), Demand.writes(IN_FLIGHT));
    }
    cluster.scale(MEMBERS.getFirst());
    cluster.awaitReady(MEMBERS.getFirst(), Bench.READY_WITHIN);
    for (int bytes : VALUE_BYTES) {
      measure("values of %,d bytes".formatted(bytes), Demand.writes(LARGE_IN_FLIGHT).values(bytes));
    }
  }

  private void measure(String name, Demand demand) throws IOException, InterruptedException {
    terminal.progress("  %s …".formatted(name));
    try (var client = members.access().client(KvClientOptions.of(members.apiAddresses()))) {
      add(name, PacedLoad.run(client, demand, length, length));
      for (int from = 0; from < demand.keyCount(); from += KEYS_AT_ONCE) {
        List<BatchOperation> deletions =
            IntStream.range(from, Math.min(from + KEYS_AT_ONCE, demand.keyCount()))
                .mapToObj(key -> BatchOperation.delete(PacedLoad.key(key), new Condition.Always()))
                .toList();
        var _ = client.batch(deletions);
      }
    }
  }

  /** Measures with many clients that write occasionally, each on its own leader connection. */
  private void connect(int count) throws IOException, InterruptedException {
    String name = "%,d connections".formatted(count);
    terminal.progress("  %s …".formatted(name));
    Demand demand = Demand.writes(count).due(WRITES_PER_SECOND);
    byte[] value = PacedLoad.value(demand);
    var leader = Leader.of(members);
    var connections = new ArrayList<HttpConnection>();
    try {
      for (int number = 0; number < count; number++) {
        connections.add(new HttpConnection(leader.api()));
      }
      add(
          name,
          PacedLoad.run(
              demand,
              length,
              length,
              number ->
                  random ->
                      connections.get(number).put(PacedLoad.key(demand.draw(random)), value)));
    } finally {
      connections.forEach(HttpConnection::close);
    }
  }

  private void add(String name, Rate rate) throws IOException {
    var step = new Step(name, rate, Leader.of(members).memoryBytes());
    steps.add(step);
    terminal.eraseProgress();
    terminal.line(
        "  %-24s %s   %,d MB".formatted(name, rate.text(), step.memoryBytes() / 1_000_000));
    results.write("scale.json", summary(), steps);
    results.draw("scale", "Writes per second", bars(each -> each.rate().perSecond(), "%,.0f/s"));
    results.draw(
        "scale-latency", "p99 of writes", bars(each -> each.rate().p99Millis(), "%,.0f ms"));
  }

  private Map<String, Double> summary() {
    var rates = new LinkedHashMap<String, Double>();
    steps.forEach(step -> rates.put(step.name(), step.rate().perSecond()));
    return rates;
  }

  private List<Bars.Bar> bars(ToDoubleFunction<Step> figure, String format) {
    return steps.stream()
        .map(step -> Spread.of(List.of(step), figure).bar(step.name(), 0, format))
        .toList();
  }
}
