package sys.storage.harness.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.load.CountingWatches;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.kv.KvClient;

/**
 * Measures what read replicas and their watches cost the voters, and checks the replicas' reads.
 */
final class Replicas {

  static final int COUNT = 4;

  private static final Demand BUSY = Demand.writes(64);
  private static final Demand MODERATE = BUSY.due(200);
  private static final Duration SETTLE = Duration.ofSeconds(2);
  private static final Duration WATCHES_WITHIN = Duration.ofSeconds(30);

  private final Laboratory laboratory;
  private final Terminal terminal;
  private final Results results;
  private final BenchOptions options;
  private final Duration length;
  private final List<Phase> phases = new ArrayList<>();
  private final Map<String, Object> summary = new LinkedHashMap<>();

  /**
   * The result of one measurement.
   *
   * @param cpuMicrosPerWrite the CPU time of all voters together; NaN if it cannot be read
   */
  private record Phase(String name, Rate rate, double cpuMicrosPerWrite) {}

  Replicas(Laboratory laboratory, Terminal terminal, Results results, BenchOptions options) {
    this.laboratory = laboratory;
    this.terminal = terminal;
    this.results = results;
    this.options = options;
    this.length = Duration.ofSeconds(options.quick() ? 3 : 8);
  }

  void run(OwnClusters clusters) throws IOException, InterruptedException {
    terminal.progress("  starting three voters …");
    try (Site site =
        clusters.create(
            "bench-replicas",
            spec ->
                spec.put("readReplicas", 0)
                    .withArrayProperty("env")
                    .addObject()
                    .put("name", "RAFT_FAULT_INJECTION")
                    .put("value", "true"))) {
      site.cluster().awaitReady(Site.VOTERS, Bench.READY_WITHIN);
      measureCost(site);
      // The faults come last, because a restarted voter is slow until its JVM has warmed up.
      scale(site, COUNT);
      Path history = options.directory().resolve("replicas-history.jsonl");
      summary.put(
          "linearizable reads under faults",
          new ReplicaFaults(laboratory, site, terminal).run(history));
      save();
    }
  }

  private void measureCost(Site site) throws IOException, InterruptedException {
    try (KvClient client = site.client();
        var cpu = new VoterCpu(site, laboratory.processes())) {
      if (Double.isNaN(cpu.seconds())) {
        terminal.line("  CPU time is unknown: the members do not export " + VoterCpu.METRIC);
      }
      // Warm-up takes the JVM over a minute. A cold baseline would hide the replicas' cost.
      warmUp(client, length.multipliedBy(10));
      measureBoth("no replicas", client, cpu);
      scale(site, COUNT);
      warmUp(client, length.multipliedBy(4));
      measureBoth(COUNT + " replicas", client, cpu);
      measureWatches(site, client, cpu);
      scale(site, 0);
      measureBoth("no replicas again", client, cpu);
    }
  }

  private void scale(Site site, int replicas) {
    terminal.progress("  scaling to %d read replicas …".formatted(replicas));
    site.scaleReplicas(replicas);
  }

  private void warmUp(KvClient client, Duration duration) throws InterruptedException {
    terminal.progress("  warming up …");
    PacedLoad.run(client, BUSY, Duration.ZERO, duration);
  }

  private void measureBoth(String name, KvClient client, VoterCpu cpu)
      throws IOException, InterruptedException {
    measure(name, MODERATE, client, cpu);
    measure(name, BUSY, client, cpu);
  }

  /** Watches each key of the load once, so each write must cause exactly one event. */
  private void measureWatches(Site site, KvClient client, VoterCpu cpu)
      throws IOException, InterruptedException {
    measure("no watches", MODERATE, client, cpu);
    List<String> keys = IntStream.range(0, MODERATE.keyCount()).mapToObj(PacedLoad::key).toList();
    terminal.progress("  opening %,d watches …".formatted(keys.size()));
    try (var watches =
        new CountingWatches(site.apiAddresses(site.replicas()), site.members().access(), keys)) {
      Await.until(
          "all watches open",
          WATCHES_WITHIN,
          () -> watches.created() == keys.size(),
          watches::describe);
      long before = Leader.of(site.members()).view().revision();
      measure("%,d watches".formatted(keys.size()), MODERATE, client, cpu);
      long writes = Leader.of(site.members()).view().revision() - before;
      Await.until(
          "an event for each of %,d writes".formatted(writes),
          WATCHES_WITHIN,
          () -> watches.events() >= writes,
          watches::describe);
      terminal.line(
          "  the watches received %,d events for %,d writes".formatted(watches.events(), writes));
      summary.put("watched writes", writes);
      summary.put("watch events", watches.events());
    }
  }

  private void measure(String name, Demand demand, KvClient client, VoterCpu cpu)
      throws IOException, InterruptedException {
    terminal.progress("  %s: %s …".formatted(name, demand.text()));
    PacedLoad.run(client, demand, Duration.ZERO, SETTLE);
    double before = cpu.seconds();
    Rate rate = PacedLoad.run(client, demand, Duration.ZERO, length);
    double micros = (cpu.seconds() - before) * 1e6 / (rate.perSecond() * length.toSeconds());
    phases.add(new Phase(name, rate, micros));
    terminal.eraseProgress();
    terminal.line(
        "  %-17s %-28s %s%s"
            .formatted(
                name,
                demand.text(),
                rate.text(),
                Double.isNaN(micros) ? "" : "   voters' CPU %,.0f µs/write".formatted(micros)));
    save();
  }

  private void save() throws IOException {
    results.write("replicas.json", summary, phases);
    results.draw(
        "replicas",
        "p99 of writes with and without read replicas",
        phases.stream()
            .map(phase ->
                Spread.of(List.of(phase.rate()), Rate::p99Millis)
                    .bar(phase.name() + ": " + phase.rate().demand().text(), 0, "%.1f ms"))
            .toList());
  }
}
