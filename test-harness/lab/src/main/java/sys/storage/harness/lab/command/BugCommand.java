package sys.storage.harness.lab.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sys.storage.harness.kubernetes.machine.DirectoryLock;
import sys.storage.harness.lab.reproduction.Bug;
import sys.storage.harness.lab.reproduction.Reproduction;
import sys.storage.harness.lab.reproduction.ReproductionOptions;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.terminal.Terminal;

/** Shows what an unsafe mode breaks. */
@Command(
    name = "bug",
    mixinStandardHelpOptions = true,
    description = {
      "Runs a fault schedule on a cluster in an unsafe mode, then on a separate cluster in safe"
          + " mode as a control. The unsafe cluster loses an acknowledged write; the safe"
          + " cluster must not.",
      "Bug 1: the voter list is kept outside the log. Bug 2: the cluster grows from three to"
          + " five voters without a joint configuration. Bug 3: a voter that lost its disk keeps"
          + " its identity with an empty disk.",
      "Succeeds only if every unsafe run shows a violation and no control run does. If a"
          + " precondition of a run is not met, the run is repeated at most twice and then"
          + " counts as inconclusive."
    })
final class BugCommand implements Callable<Integer> {

  private static final String SAME_TERM = "same-term";
  private static final int MOST_RUNS = 1_000;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private Place place = new Place();

  @Mixin private NamespaceOption namespace = new NamespaceOption();

  @Parameters(index = "0", paramLabel = "1|2|3", description = "The bug to reproduce: 1, 2 or 3.")
  private int number;

  @Option(
      names = "--runs",
      paramLabel = "COUNT",
      defaultValue = "1",
      description = "Number of runs, 1 to 1000. Default: ${DEFAULT-VALUE}.")
  private int runs = 1;

  @Option(
      names = "--variant",
      paramLabel = SAME_TERM,
      description =
          "Variant of bug 2: both leaders are elected in the same term, so the logs appear to"
              + " match while the states differ permanently.")
  private Optional<String> variant = Optional.empty();

  @Option(
      names = "--without",
      paramLabel = "STEP",
      description =
          "Skip the action of one step, to show that the bug does not occur without it: leader,"
              + " lag, write, scale, learners, drop, wipe or cut.")
  private Optional<String> without = Optional.empty();

  @Option(
      names = "--output",
      paramLabel = "DIR",
      description = "Directory for the histories and the report (default: target/reproductions).")
  private Optional<Path> output = Optional.empty();

  @Override
  public Integer call() throws IOException {
    Bug bug = bug();
    if (runs < 1 || runs > MOST_RUNS) {
      throw wrong("--runs %d is outside 1..%d".formatted(runs, MOST_RUNS));
    }
    if (without.isPresent() && !bug.steps().contains(without.get())) {
      throw wrong("--without '%s' is not one of %s".formatted(without.get(), bug.steps()));
    }
    var terminal = Terminal.standardOutput();
    try (Laboratory laboratory = place.laboratory(".lab-bug");
        DirectoryLock _ = laboratory.home().lock()) {
      place.clear(laboratory, terminal);
      var reproduction = new Reproduction(laboratory, terminal, options(bug));
      try (Interruption _ = Interruption.during(terminal, () -> end(laboratory, reproduction))) {
        laboratory.start(terminal::progress);
        requireImage(laboratory);
        boolean asClaimed = reproduction.run();
        laboratory.stop();
        if (asClaimed && place.home.isEmpty()) {
          laboratory.home().remove();
        }
        return asClaimed ? 0 : 1;
      } catch (RuntimeException | IOException e) {
        laboratory.stop();
        throw e;
      }
    }
  }

  private ReproductionOptions options(Bug bug) {
    return new ReproductionOptions(
        bug,
        runs,
        namespace.value(),
        output.orElse(Place.root().resolve("target/reproductions")),
        without);
  }

  private static void requireImage(Laboratory laboratory) {
    laboratory
        .missingImage(laboratory.read(Place.EXAMPLE).getSpec().image())
        .ifPresent(why -> {
          throw new LaboratoryException(
              why + "; without CLUSTER=current no image and no cluster is needed");
        });
  }

  /**
   * Stops the laboratory. On the user's own Kubernetes cluster nothing is removed automatically, so
   * the RaftCluster is deleted first, while the operator is still running.
   */
  private void end(Laboratory laboratory, Reproduction reproduction) {
    try {
      if (place.ground == Ground.CURRENT) {
        reproduction.withdraw();
      }
    } finally {
      laboratory.stop();
    }
  }

  private Bug bug() {
    if (variant.isPresent() && (number != 2 || !variant.get().equals(SAME_TERM))) {
      throw wrong(
          "unknown --variant '%s' for bug %d: the only variant is %s, for bug 2"
              .formatted(variant.get(), number, SAME_TERM));
    }
    return switch (number) {
      case 1 -> Bug.BUG1;
      case 2 -> variant.isPresent() ? Bug.BUG2_SAME_TERM : Bug.BUG2;
      case 3 -> Bug.BUG3;
      default -> throw wrong("%d is outside 1..3".formatted(number));
    };
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
