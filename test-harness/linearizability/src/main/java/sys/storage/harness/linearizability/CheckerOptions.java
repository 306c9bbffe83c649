package sys.storage.harness.linearizability;

import java.util.EnumSet;
import java.util.Set;
import sys.storage.harness.linearizability.search.Limits;
import sys.storage.harness.linearizability.search.Reduction;

/**
 * The settings of a {@link Checker}. No setting can make a verdict wrong, but a limit can make it
 * unknown.
 *
 * @param limits the time limit covers all partitions, and the workers share the memory limit. The
 *     limit on configurations applies to each partition
 * @param workers how many partitions are checked in parallel, at least 1
 * @param reductions the rules that prune the search
 * @param shortCuts the methods to try before the search
 * @param partitioned whether each partition is checked separately
 * @param minimizeMillis the time limit for minimizing a counterexample. With 0, the counterexample
 *     is neither minimized nor explained
 */
public record CheckerOptions(
    Limits limits,
    int workers,
    Set<Reduction> reductions,
    Set<ShortCut> shortCuts,
    boolean partitioned,
    long minimizeMillis) {

  /** Ways to decide a partition without a search, in the order in which they are tried. */
  public enum ShortCut {
    WITNESS,
    DISTINCT_VALUES,
    DISTINCT_ELEMENTS,
    /** Finds violations, but never proves that a partition is linearizable. */
    STALE_READS
  }

  public CheckerOptions {
    if (workers < 1 || minimizeMillis < 0) {
      throw new IllegalArgumentException(
          "workers %d must be at least 1, and minimizeMillis %d at least 0"
              .formatted(workers, minimizeMillis));
    }
    reductions = Set.copyOf(reductions);
    shortCuts = Set.copyOf(shortCuts);
  }

  /**
   * Returns the defaults: all reductions and shortcuts, partitioning, the standard limits, one
   * worker per processor, and ten seconds for minimizing.
   */
  public static CheckerOptions standard() {
    return new CheckerOptions(
        Limits.standard(),
        Runtime.getRuntime().availableProcessors(),
        Reduction.all(),
        EnumSet.allOf(ShortCut.class),
        true,
        10_000);
  }

  public CheckerOptions withLimits(Limits other) {
    return new CheckerOptions(other, workers, reductions, shortCuts, partitioned, minimizeMillis);
  }

  public CheckerOptions withWorkers(int count) {
    return new CheckerOptions(limits, count, reductions, shortCuts, partitioned, minimizeMillis);
  }

  public CheckerOptions withReductions(Set<Reduction> some) {
    return new CheckerOptions(limits, workers, some, shortCuts, partitioned, minimizeMillis);
  }

  public CheckerOptions withShortCuts(Set<ShortCut> some) {
    return new CheckerOptions(limits, workers, reductions, some, partitioned, minimizeMillis);
  }

  public CheckerOptions withMinimizeMillis(long limit) {
    return new CheckerOptions(limits, workers, reductions, shortCuts, partitioned, limit);
  }

  public CheckerOptions unpartitioned() {
    return new CheckerOptions(limits, workers, reductions, shortCuts, false, minimizeMillis);
  }
}
