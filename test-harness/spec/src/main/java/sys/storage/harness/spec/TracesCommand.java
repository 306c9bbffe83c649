package sys.storage.harness.spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks the traces of the simulator, or a file that real members have written. */
@Command(
    name = "traces",
    mixinStandardHelpOptions = true,
    description = "Checks that traces of the code are behaviours of the specification.")
final class TracesCommand implements Callable<Integer> {

  /** TLC limits the length of a behaviour. */
  private static final int STEPS_PER_RUN = 20_000;

  @Option(
      names = "--seeds",
      description = "number of simulator seeds that change the voters (default: 200)")
  private int seeds = 200;

  @Option(names = "--first", description = "the first seed (default: 1)")
  private long first = 1;

  @Option(names = "--file", description = "check this file of raft-node --trace-file instead")
  private Optional<Path> file = Optional.empty();

  @Option(names = "--all-actions", description = "fail unless every action has occurred")
  private boolean allActions;

  private final TraceChecker checker = new TraceChecker("traces");

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (seeds < 1) {
      throw new IllegalArgumentException("--seeds must be at least 1");
    }
    Optional<String> refusal = file.isPresent() ? checker.refusal(file.get()) : checkSeeds();
    if (refusal.isPresent()) {
      System.out.println("REFUSED: " + refusal.get());
      return 1;
    }
    checker.counts().forEach((action, count) -> System.out.printf("  %-16s %,8d%n", action, count));
    if (allActions && checker.counts().containsValue(0L)) {
      System.out.println("FAILED: an action never occurred: use more seeds");
      return 1;
    }
    System.out.println("accepted");
    return 0;
  }

  private Optional<String> checkSeeds() throws IOException, InterruptedException {
    var batch = new ArrayList<Trace>();
    int counted = 0;
    for (long seed = first; counted < seeds; seed++) {
      List<String> lines = new TracedSeed().apply(seed);
      if (seeds == 1) {
        Path kept = Tlc.ROOT.resolve("target/seed-%d.trace".formatted(seed));
        System.out.println("the trace is in " + Files.write(kept, lines));
      }
      batch.add(new Trace("seed " + seed, lines));
      counted += batch.getLast().changesVoters() ? 1 : 0;
      if (counted == seeds
          || batch.stream().mapToInt(it -> it.rows().size()).sum() > STEPS_PER_RUN) {
        Optional<String> refusal = checker.refusal(batch);
        if (refusal.isPresent()) {
          return refusal.map(
              text -> text + "\nTo write that trace: bin/spec traces --seeds 1 --first SEED");
        }
        System.out.printf(
            "seeds %d to %d are accepted; %d of them change the voters%n", first, seed, counted);
        batch.clear();
      }
    }
    return Optional.empty();
  }
}
