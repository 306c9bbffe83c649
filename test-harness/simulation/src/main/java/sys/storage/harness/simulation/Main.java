package sys.storage.harness.simulation;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sys.storage.harness.simulation.coverage.branches.BranchCoverage;
import sys.storage.harness.simulation.invariant.Violation;
import sys.storage.harness.simulation.runs.standby.EtcdMoveRun;
import sys.storage.harness.simulation.runs.standby.StandbyRun;
import sys.storage.harness.simulation.runs.state.StateRun;
import sys.storage.harness.simulation.runs.watch.WatchRun;
import sys.storage.harness.simulation.shrink.Budget;

/** Runs many seeds, or replays a single one. */
@Command(
    name = "simulate",
    mixinStandardHelpOptions = true,
    description = "Simulates clusters in virtual time under all kinds of faults.")
public final class Main implements Callable<Integer> {

  private static final int PROGRESS_MILLIS = 5_000;

  private static final double SECOND = 1e9;

  /** Runs of the product's state machine are slow, so only one seed in this many gets one. */
  private static final int SEEDS_PER_STATE_RUN = 10;

  private static final int SEEDS_PER_WATCH_RUN = 3;

  private static final int SEEDS_PER_STANDBY_RUN = 5;

  @Option(names = "--seeds", description = "number of seeds (default: ${DEFAULT-VALUE})")
  private long seeds = 100;

  @Option(names = "--first", description = "the first seed (default: ${DEFAULT-VALUE})")
  private long first = 1;

  @Option(names = "--hashes", description = "print the hash of each run")
  private boolean hashes;

  @Option(names = "--coverage", description = "measure the branch coverage of the protocol core")
  private boolean coverage;

  @Option(names = "--no-shrink", description = "do not shrink the first failing run")
  private boolean asItIs;

  @Option(names = "--json", description = "file for the summary (default: ${DEFAULT-VALUE})")
  private Path json = Path.of("target", "simulation.json");

  @Option(names = "--threads", description = "number of parallel runs (default: one per core)")
  private int threads = Runtime.getRuntime().availableProcessors();

  private final PrintStream out = System.out;

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new Main()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (coverage) {
      return new BranchCoverage(first, seeds, threads, out).measure() ? 0 : 1;
    }
    long started = System.nanoTime();
    var summary = new Summary();
    var next = new AtomicLong(first);
    var workers = new ArrayList<Thread>();
    for (int i = 0; i < threads; i++) {
      workers.add(Thread.ofPlatform().name("seeds-" + i).start(() -> work(next, summary)));
    }
    await(workers, summary);
    double seconds = (System.nanoTime() - started) / SECOND;
    double cpuSeconds = cpuSeconds();
    summary.print(out, seconds, cpuSeconds);
    summary.write(json, seconds, cpuSeconds);
    if (!asItIs && !summary.failures().isEmpty()) {
      shrink(summary.failures().getFirst());
    }
    boolean complete = summary.seeds() == seeds;
    if (!complete) {
      out.printf("only %d of %d seeds were run: see the error above%n", summary.seeds(), seeds);
    }
    return summary.failures().isEmpty() && complete && summary.missed().isEmpty() ? 0 : 1;
  }

  /** The CPU time that this process has used on all cores. */
  private static double cpuSeconds() {
    return ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .map(spent -> spent.toMillis() / 1e3)
        .orElseThrow();
  }

  /** Shrinks a failure. Only the first is shrunk; the others are listed with a replay command. */
  private void shrink(SimulationFailure failure) throws IOException {
    out.printf("%nShrinking seed %d, for at most %s:%n", failure.seed(), Budget.USUAL.time());
    FailureReport report =
        FailureReport.of(failure, Budget.USUAL, line -> out.printf("  %s%n", line));
    Path file = report.write(json.resolveSibling("simulation"));
    out.printf(
        "%n%s%n%d runs%s. Replay: make simulate SCRIPT=%s%nPicture: %s%n",
        report.text(),
        report.shrunk().runs(),
        report.shrunk().complete() ? "" : ", stopped at the time limit",
        file,
        file.toString().replace(".scenario", ".svg"));
  }

  private void work(AtomicLong next, Summary summary) {
    long seed = next.getAndIncrement();
    while (seed < first + seeds) {
      try {
        if (seed % SEEDS_PER_STATE_RUN == 0) {
          new StateRun(seed).run();
        }
        if (seed % SEEDS_PER_WATCH_RUN == 0) {
          new WatchRun(seed).run();
        }
        if (seed % SEEDS_PER_STANDBY_RUN == 0) {
          summary.add(new StandbyRun(seed).run());
          new EtcdMoveRun(seed).run();
        }
        RunReport report = new SeedRun(seed).run();
        summary.add(report);
        if (hashes) {
          out.printf("%d %016x%n", seed, report.hash());
        }
      } catch (SimulationFailure failure) {
        summary.add(failure);
        out.printf("%s%n", failure.getMessage());
        if (seeds == 1) {
          failure.printStackTrace(out);
        }
      } catch (Violation failure) {
        // The seed counts as not run.
        out.printf("%s%nReplay: make simulate SEED=%d%n", failure.getMessage(), seed);
      }
      seed = next.getAndIncrement();
    }
  }

  private void await(List<Thread> workers, Summary summary) throws InterruptedException {
    for (Thread worker : workers) {
      while (!worker.join(Duration.ofMillis(PROGRESS_MILLIS))) {
        out.println(summary.progress());
      }
    }
  }
}
