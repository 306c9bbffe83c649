package sys.storage.harness.simulation.mutant;

import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import sys.storage.harness.mutation.Mutant;
import sys.storage.harness.mutation.MutantWorld;

/** Runs seeds against a mutant until one of them detects it. */
final class MutantRun {

  private final Mutant mutant;
  private final Simulation simulation;
  private final BiFunction<String, Long, Map<String, String>> world;

  /**
   * @throws IllegalArgumentException if the mutant no longer matches the product's code
   */
  MutantRun(Mutant mutant) {
    this.mutant = mutant;
    this.simulation = Catalogue.simulationOf(mutant);
    this.world = MutantWorld.of(mutant, MutantSeed.class, Replacements.class);
  }

  /** Runs one seed. The result describes the failure, or has the run's hash if it passed. */
  Map<String, String> seed(long seed) {
    return world.apply(simulation.name(), seed);
  }

  /** Runs the seeds from 1 to {@code maxSeeds}, and stops when one detects the mutant. */
  MutantOutcome run(long maxSeeds) {
    return run(maxSeeds, 1);
  }

  /** Runs the same seeds as {@link #run(long)}, but begins with the given one. */
  MutantOutcome run(long maxSeeds, long first) {
    long events = 0;
    for (long tried = 0; tried < maxSeeds; tried++) {
      long seed = 1 + Math.floorMod(first - 1 + tried, maxSeeds);
      Map<String, String> seen = seed(seed);
      events += Long.parseLong(seen.getOrDefault(MutantSeed.EVENTS, "0"));
      Optional<String> killer = Optional.ofNullable(seen.get(MutantSeed.KILLER));
      if (killer.isPresent()) {
        return new MutantOutcome(
            mutant, killer, seed, events, seen.getOrDefault(MutantSeed.TEXT, ""));
      }
    }
    return new MutantOutcome(mutant, Optional.empty(), maxSeeds, events, "");
  }
}
