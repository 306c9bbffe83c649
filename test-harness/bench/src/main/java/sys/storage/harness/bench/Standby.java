package sys.storage.harness.bench;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sys.storage.harness.testbed.cluster.Await;
import sys.storage.harness.testbed.cluster.PodProcesses;
import sys.storage.harness.testbed.cluster.StepFailed;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raft.client.admin.StandbyStatus;
import sys.storage.raft.client.kv.KvClient;

/** Measures what a remote standby costs its primary, and how a promotion affects clients. */
final class Standby {

  private static final Demand BUSY = Demand.writes(64);
  private static final Demand MODERATE = BUSY.due(200);
  private static final Duration SETTLE = Duration.ofSeconds(2);

  /** Samples are rare because each one queries Kubernetes and all members, which takes CPU time. */
  private static final long SAMPLE_MILLIS = 4_000;

  private static final int WRITES_BETWEEN_SWITCHES = 100;

  private final PodProcesses processes;
  private final Terminal terminal;
  private final Results results;
  private final BenchOptions options;
  private final Duration length;
  private final List<Phase> phases = new ArrayList<>();
  private final Map<String, Object> summary = new LinkedHashMap<>();

  /**
   * The result of one measurement.
   *
   * @param delaysMillis the replication delays that the standby reported; empty without a standby
   */
  private record Phase(String name, Rate rate, double cpuMicrosPerWrite, List<Long> delaysMillis) {}

  Standby(PodProcesses processes, Terminal terminal, Results results, BenchOptions options) {
    this.processes = processes;
    this.terminal = terminal;
    this.results = results;
    this.options = options;
    this.length = Duration.ofSeconds(options.quick() ? 3 : 8);
  }

  void run(OwnClusters clusters) throws IOException, InterruptedException {
    terminal.line("  round trip between the clusters: %d ms".formatted(options.delay().toMillis()));
    summary.put("round trip, ms", options.delay().toMillis());
    terminal.progress("  starting the primary …");
    try (Site first = clusters.create("bench-east", _ -> {});
        Region east = Region.of(first, options.delay())) {
      first.cluster().awaitReady(Site.VOTERS, Bench.READY_WITHIN);
      // Warm-up takes the JVM over a minute. A cold baseline would hide the standby's cost.
      measure("no standby", first, Optional.empty(), length.multipliedBy(10));
      terminal.progress("  starting the standby …");
      try (Site second = clusters.create("bench-west", east::nameAsPrimary);
          Region west = Region.of(second, options.delay())) {
        west.awaitReplicating();
        // The speed of a shared machine drifts, so the two cases alternate.
        for (int run = 0; run < options.runs(); run++) {
          measure("standby", first, Optional.of(west), run == 0 ? length.multipliedBy(3) : SETTLE);
          east.link().cut();
          measure("link cut", first, Optional.empty(), SETTLE);
          east.link().restore();
          west.awaitReplicating();
        }
        switchBackAndForth(east, west);
        summary.put("loss of the primary", new PrimaryLoss(east, west, terminal).run());
        save();
      }
    }
  }

  private void measure(String name, Site primary, Optional<Region> standby, Duration warmUp)
      throws IOException, InterruptedException {
    try (KvClient client = primary.client();
        var cpu = new VoterCpu(primary, processes)) {
      terminal.progress("  warming up …");
      PacedLoad.run(client, BUSY, Duration.ZERO, warmUp);
      for (Demand demand : List.of(MODERATE, BUSY)) {
        terminal.progress("  %s: %s …".formatted(name, demand.text()));
        // A backlog from the previous load would count as the delay under this one.
        standby.ifPresent(Region::awaitReplicating);
        PacedLoad.run(client, demand, Duration.ZERO, SETTLE);
        var delays = new ArrayList<Long>();
        double before = cpu.seconds();
        long begunNanos = System.nanoTime();
        Rate rate = PacedLoad.during(client, demand, () -> sample(standby, delays));
        double writes = rate.perSecond() * (System.nanoTime() - begunNanos) / 1e9;
        double cpuMicros = (cpu.seconds() - before) * 1e6 / writes;
        phases.add(new Phase(name, rate, cpuMicros, delays));
        terminal.eraseProgress();
        terminal.line(
            "  %-10s %-28s %s   CPU %,.0f µs/write%s"
                .formatted(
                    name,
                    demand.text(),
                    rate.text(),
                    cpuMicros,
                    delays.isEmpty()
                        ? ""
                        : "   delay " + Spread.of(delays, Long::doubleValue).text("ms")));
        save();
      }
    }
  }

  private void sample(Optional<Region> standby, List<Long> delays) {
    long endNanos = System.nanoTime() + length.toNanos();
    while (System.nanoTime() < endNanos) {
      Await.pause(SAMPLE_MILLIS);
      standby
          .flatMap(region -> region.site().role())
          .flatMap(StandbyStatus::copying)
          .flatMap(StandbyStatus.Copying::delayMillis)
          .ifPresent(delays::add);
    }
  }

  private void switchBackAndForth(Region east, Region west) throws IOException {
    west.awaitReplicating();
    List<URI> both = Stream.concat(east.endpoints().stream(), west.endpoints().stream()).toList();
    var pauses = new ArrayList<Double>();
    try (var writers = new Writers("switch-", both)) {
      writers.awaitMore(WRITES_BETWEEN_SWITCHES);
      for (int round = 1; round <= options.switches(); round++) {
        terminal.progress("  planned switch %d of %d …".formatted(round, options.switches()));
        pauses.add(switchOver(east, west, writers));
        pauses.add(switchOver(west, east, writers));
      }
      writers.stop();
      terminal.eraseProgress();
      Spread spread = Spread.of(pauses, Double::doubleValue);
      terminal.line(
          "  %d planned promotions, all lossless: writes paused for %,.0f ms at most, median %,.0f ms"
              .formatted(pauses.size(), spread.most(), spread.median()));
      summary.put("pauses of planned promotions, ms", pauses);
      save();
      Writers.requireNone(writers.missingAt(east.site()), "were lost in the planned switches");
      terminal.line("  the primary has all %,d acknowledged writes".formatted(writers.count()));
    }
  }

  /** Returns the longest pause of writes, in milliseconds. */
  private static double switchOver(Region primary, Region standby, Writers writers) {
    int before = writers.count();
    StandbyStatus.Promotion promotion = standby.promote();
    if (!promotion.lossless()) {
      throw new StepFailed(
          "the planned promotion of %s was not lossless: %s"
              .formatted(standby.site().name(), promotion));
    }
    primary.follow(standby);
    writers.awaitMore(WRITES_BETWEEN_SWITCHES);
    return writers.longestPauseMillis(before);
  }

  private void save() throws IOException {
    results.write("standby.json", summary, phases);
    results.draw(
        "standby",
        "p99 of writes with and without a standby",
        phases.stream()
            .map(phase ->
                Spread.of(List.of(phase.rate()), Rate::p99Millis)
                    .bar(phase.name() + ": " + phase.rate().demand().text(), 0, "%.1f ms"))
            .toList());
  }
}
