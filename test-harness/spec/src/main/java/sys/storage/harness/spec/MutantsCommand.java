package sys.storage.harness.spec;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import sys.storage.harness.mutation.Mutant;
import sys.storage.harness.mutation.MutantWorld;
import sys.storage.harness.simulation.mutant.Catalogue;
import sys.storage.harness.simulation.mutant.Replacements;

/** Shows that the check of traces can fail, with mutants of the simulator's catalogue. */
@Command(
    name = "mutants",
    mixinStandardHelpOptions = true,
    description =
        "Breaks rules in the code, one at a time; TLC must refuse a trace of each mutant.")
final class MutantsCommand implements Callable<Integer> {

  private static final int MOST_SEEDS = 64;
  private static final List<String> NAMES =
      List.of(
          "a vote for a candidate with an older log",
          "less than half of the voters is a majority",
          "entries of old terms are committed by counting",
          "acknowledgements are not sorted before they are counted",
          "a term begins without a blank entry",
          "heartbeats carry the leader's whole commit index",
          "the new majority alone decides in a joint configuration",
          "learners count",
          "a configuration takes effect when it is committed",
          "a restart forgets configurations",
          "a change before the one before is committed",
          "a joint configuration is left before it is committed",
          "several voters change without a joint configuration",
          "a joint configuration is left for its old half");

  @Override
  public Integer call() throws IOException, InterruptedException {
    int refused = 0;
    for (Mutant mutant : Catalogue.all()) {
      if (NAMES.contains(mutant.name())) {
        Optional<String> refusal = refusal(mutant);
        System.out.printf(
            "%s%n  %s%n", mutant.name(), refusal.orElse("FAILED: all traces are accepted"));
        refused += refusal.isPresent() ? 1 : 0;
      }
    }
    System.out.printf("TLC refused %d of %d mutants%n", refused, NAMES.size());
    return refused == NAMES.size() ? 0 : 1;
  }

  private static Optional<String> refusal(Mutant mutant) throws IOException, InterruptedException {
    LongFunction<List<String>> run = MutantWorld.of(mutant, TracedSeed.class, Replacements.class);
    Optional<String> refusal = Optional.empty();
    // Each start of TLC takes seconds, so the batches grow.
    for (int first = 1; refusal.isEmpty() && first < MOST_SEEDS; first *= 4) {
      refusal =
          new TraceChecker("mutants")
              .refusal(
                  IntStream.range(first, 4 * first)
                      .mapToObj(seed -> new Trace("seed " + seed, run.apply(seed)))
                      .toList());
    }
    return refusal;
  }
}
