package sys.storage.harness.simulation.mutant;

import java.util.Optional;
import sys.storage.harness.mutation.Mutant;

/**
 * The result of running seeds against a mutant.
 *
 * @param killer the invariant that detected the mutant first, or the exception that ended the run
 * @param seeds the seed that detected the mutant, or the number of seeds that the mutant survived
 * @param events the total number of events in the seeds that ran
 * @param text the failure message
 */
record MutantOutcome(Mutant mutant, Optional<String> killer, long seeds, long events, String text) {

  /** Whether one of the expected checks detected the mutant. */
  boolean isKilled() {
    return killer.filter(mutant.killers()::contains).isPresent();
  }

  /** A row of the table. */
  String row() {
    String by =
        killer
            .map(name -> isKilled() ? name : name + ", NOT BY " + mutant.killers())
            .orElse("SURVIVES");
    return "%-68s %-26s %5d %,12d".formatted(mutant.name(), by, seeds, events);
  }
}
