package sys.storage.harness.lab.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sys.storage.harness.kubernetes.machine.DirectoryLock;
import sys.storage.harness.lab.robustness.Judge;
import sys.storage.harness.lab.robustness.Robustness;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/** Runs etcd's robustness tests against members under faults. */
@Command(
    name = "robustness",
    mixinStandardHelpOptions = true,
    description = {
      "Sends the traffic of etcd's robustness tests to a cluster, while it kills, pauses and"
          + " partitions members and scales 3 -> 5 -> 3. etcd's model then validates"
          + " linearizability, watches and serializable reads. Start it with make test-robustness.",
      "Succeeds if all three validations pass in every run, and the model refuses two defective"
          + " clusters: one without joint consensus, and one that drops a watch event."
    })
final class RobustnessCommand implements Callable<Integer> {

  private static final int MOST_RUNS = 1_000;
  private static final long LARGEST_SEED = 999_999_999;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private Place place = new Place();

  @Option(
      names = "--judge",
      paramLabel = "FILE",
      required = true,
      description = "The program that is built from test-harness/clients/robustness.")
  private Path program = Path.of("");

  @Option(
      names = "--runs",
      paramLabel = "COUNT",
      defaultValue = "2",
      description = "Number of runs besides the controls, 0 to 1000. Default: ${DEFAULT-VALUE}.")
  private int runs = 2;

  @Option(
      names = "--seed",
      paramLabel = "NUMBER",
      description =
          "Seed of the first run; each further run takes the next number. A seed chooses the"
              + " faults. Even seeds get etcd traffic, odd seeds Kubernetes traffic. Default:"
              + " random.")
  private Optional<Long> seed = Optional.empty();

  @Option(names = "--no-controls", description = "Skip the runs with defective clusters.")
  private boolean noControls;

  @Override
  public Integer call() throws IOException {
    long first = seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1, 1_000_000));
    check(first);
    var terminal = Terminal.standardOutput();
    try (Laboratory laboratory = place.laboratory(".lab-robustness");
        DirectoryLock _ = laboratory.home().lock()) {
      var judge = new Judge(program.toAbsolutePath());
      place.clear(laboratory, terminal);
      Runnable stop =
          () -> {
            judge.stop();
            laboratory.stop();
          };
      boolean passed;
      try (Interruption _ = Interruption.during(terminal, stop)) {
        try {
          laboratory.start(terminal::progress);
          var series =
              new Robustness(
                  laboratory, judge, terminal, Place.root().resolve("target/robustness"));
          passed = series.runs(first, runs) && (noControls || series.controls());
        } finally {
          stop.run();
        }
      }
      conclude(passed, laboratory, terminal);
      return passed ? 0 : 1;
    }
  }

  private void conclude(boolean passed, Laboratory laboratory, Terminal terminal) {
    if (!passed) {
      terminal.line("the members' logs and data are in " + laboratory.home().directory());
      return;
    }
    if (place.home.isEmpty()) {
      laboratory.home().remove();
    }
    terminal.line();
    terminal.line(
        terminal.paint(
            Ink.GOOD,
            "robustness: %d of %d runs accepted; %s"
                .formatted(
                    runs,
                    runs,
                    noControls ? "the controls were skipped" : "both defective clusters refused")));
  }

  private void check(long first) {
    if (place.ground == Ground.CURRENT) {
      throw wrong(
          "--cluster=current is not supported: robustness kills and pauses local processes, so it"
              + " needs --cluster=embedded");
    }
    if (runs < 0 || runs > MOST_RUNS) {
      throw wrong("--runs %d is outside 0..%d".formatted(runs, MOST_RUNS));
    }
    if (runs == 0 && noControls) {
      throw wrong("--runs 0 with --no-controls leaves nothing to run");
    }
    // The seed is part of the cluster's name.
    if (first < 0 || first > LARGEST_SEED) {
      throw wrong("--seed %d is outside 0..%d".formatted(first, LARGEST_SEED));
    }
    if (!Files.isExecutable(program)) {
      throw wrong("--judge %s is no program: run make test-robustness".formatted(program));
    }
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
