package sys.storage.harness.simulation;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sys.storage.harness.simulation.script.play.World;
import sys.storage.raft.core.SafetyMode;

/**
 * Counts the random schedules that violate a guarantee to users, in each safety mode. The schedules
 * are those of {@code bin/simulate}. They are not steered towards a violation.
 */
@Command(
    name = "modes",
    mixinStandardHelpOptions = true,
    description =
        "Runs the same seeds in each safety mode, and counts the runs that violate a guarantee.")
public final class ModesMain implements Callable<Integer> {

  private static final double Z = 1.96;

  @Option(
      names = "--schedules",
      description = "number of seeds per mode (default: ${DEFAULT-VALUE})")
  private long schedules = 100;

  @Option(names = "--first", description = "the first seed (default: ${DEFAULT-VALUE})")
  private long first = 1;

  @Option(names = "--threads", description = "number of parallel runs (default: one per core)")
  private int threads = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--mode",
      converter = ModeConverter.class,
      description = "run only this mode; can be repeated (default: all)")
  private List<SafetyMode> modes = List.of(SafetyMode.values());

  private final PrintStream out = System.out;

  /** The spelling of {@code spec.safetyMode}. */
  static final class ModeConverter implements CommandLine.ITypeConverter<SafetyMode> {
    @Override
    public SafetyMode convert(String text) {
      try {
        return SafetyMode.of(text);
      } catch (IllegalArgumentException e) {
        throw new CommandLine.TypeConversionException(e.getMessage());
      }
    }
  }

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new ModesMain()).execute(arguments));
  }

  /** The combined results of the runs in one mode. */
  private static final class Tally {
    private final Map<String, Long> violated = new TreeMap<>();
    private final List<SimulationFailure> failures = new ArrayList<>();

    synchronized void add(SortedSet<String> promises) {
      promises.forEach(promise -> violated.merge(promise, 1L, Long::sum));
    }

    /** Records a run that ended early. Such a run shows nothing about the guarantees. */
    synchronized void add(SimulationFailure failure) {
      failures.add(failure);
    }

    synchronized List<SimulationFailure> failures() {
      return List.copyOf(failures);
    }

    synchronized long of(String promise) {
      return violated.getOrDefault(promise, 0L);
    }

    synchronized boolean isClean() {
      return violated.isEmpty();
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    out.println("| mode | schedules | not linearizable | share, 95 % interval | states differ |");
    out.println("|---|---|---|---|---|");
    boolean safe = true;
    var failures = new ArrayList<SimulationFailure>();
    for (SafetyMode mode : modes) {
      Tally tally = run(mode);
      long unexplained = tally.of(World.LINEARIZABILITY);
      out.printf(
          "| `%s` | %,d | %,d | %s | %,d |%n",
          mode.text(),
          schedules,
          unexplained,
          wilson(unexplained, schedules),
          tally.of(World.EQUAL_STATES));
      safe &= mode != SafetyMode.SAFE || tally.isClean();
      failures.addAll(tally.failures());
    }
    failures.forEach(failure -> out.println(failure.getMessage()));
    return safe && failures.isEmpty() ? 0 : 1;
  }

  private Tally run(SafetyMode mode) throws InterruptedException {
    var tally = new Tally();
    var next = new AtomicLong(first);
    List<Thread> workers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      workers.add(Thread.ofPlatform().start(() -> work(mode, next, tally)));
    }
    for (Thread worker : workers) {
      worker.join();
    }
    return tally;
  }

  private void work(SafetyMode mode, AtomicLong next, Tally tally) {
    for (long seed = next.getAndIncrement();
        seed < first + schedules;
        seed = next.getAndIncrement()) {
      var run = new SeedRun(seed, mode);
      try {
        var _ = run.run();
        tally.add(run.violated());
      } catch (SimulationFailure failure) {
        tally.add(failure);
      }
    }
  }

  /** Wilson's score interval (1927), which is meaningful even for 0 hits in n trials. */
  static String wilson(long hits, long trials) {
    double share = (double) hits / trials;
    double squared = Z * Z / trials;
    double middle = (share + squared / 2) / (1 + squared);
    double half =
        Z * Math.sqrt(share * (1 - share) / trials + squared / (4 * trials)) / (1 + squared);
    return "%.2f %% (%.2f to %.2f)"
        .formatted(100 * share, 100 * Math.max(0, middle - half), 100 * (middle + half));
  }
}
