package sys.storage.harness.lab.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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
import sys.storage.harness.lab.soak.Soak;
import sys.storage.harness.lab.soak.SoakOptions;
import sys.storage.harness.lab.soak.SoakReport;
import sys.storage.harness.lab.soak.SoakResult;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.terminal.Terminal;

/** Runs the soak test: several minutes of random faults under load. */
@Command(
    name = "soak",
    mixinStandardHelpOptions = true,
    description = {
      "Creates a cluster in safe mode and runs clients that put, get, delete and write"
          + " conditionally. Meanwhile it injects random faults of all kinds and keeps scaling 3"
          + " -> 5 -> 3. At the end it removes all faults and checks the client history for"
          + " linearizability.",
      "Succeeds if the history is linearizable, all members have the same data, and watches"
          + " delivered every change as etcd guarantees. The run must also complete enough"
          + " operations and, if it lasts five minutes, inject every kind of fault. A run that"
          + " falls short at the end of its duration continues for up to 15 minutes."
    })
final class SoakCommand implements Callable<Integer> {

  private static final int MOST_CLIENTS = 256;
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private Place place = new Place();

  @Option(
      names = "--duration",
      paramLabel = "DURATION",
      defaultValue = "5m",
      converter = FaultOptions.DurationConverter.class,
      description = "Minimum duration of the run, 10s to 1h. Default: ${DEFAULT-VALUE}.")
  private Duration duration = SoakOptions.FULL;

  @Option(
      names = "--seed",
      paramLabel = "NUMBER",
      description =
          "Seed of the plan. The same seed repeats the faults, their order and duration, and the"
              + " scaling steps. Default: random.")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--clients",
      paramLabel = "COUNT",
      defaultValue = "16",
      description = "Number of clients, 1 to 256. Default: ${DEFAULT-VALUE}.")
  private int clients = 16;

  @Option(
      names = "--output",
      paramLabel = "DIR",
      description =
          "Directory for the history and the report of a violation (default: target/soak).")
  private Optional<Path> output = Optional.empty();

  @Override
  public Integer call() throws IOException {
    SoakOptions options = options();
    var terminal = Terminal.standardOutput();
    try (Laboratory laboratory = place.laboratory(".lab-soak");
        DirectoryLock _ = laboratory.home().lock()) {
      place.clear(laboratory, terminal);
      return run(laboratory, terminal, options);
    }
  }

  private int run(Laboratory laboratory, Terminal terminal, SoakOptions options)
      throws IOException {
    try (Interruption _ = Interruption.during(terminal, laboratory::stop)) {
      SoakResult result = new Soak(laboratory, terminal, options).run();
      laboratory.stop();
      boolean passed = new SoakReport(terminal).print(result);
      if (!passed) {
        terminal.line(
            "logs and data are kept in %s until the next soak"
                .formatted(laboratory.home().directory()));
      } else if (place.home.isEmpty()) {
        laboratory.home().remove();
      }
      return passed ? 0 : 1;
    } catch (RuntimeException | IOException e) {
      laboratory.stop();
      throw e;
    }
  }

  private SoakOptions options() {
    if (place.ground == Ground.CURRENT) {
      throw wrong(
          "--cluster=current is not supported: soak kills and pauses local processes, so it needs"
              + " --cluster=embedded");
    }
    if (duration.compareTo(SHORTEST) < 0) {
      throw wrong("--duration %d ms is outside 10s..1h".formatted(duration.toMillis()));
    }
    if (clients < 1 || clients > MOST_CLIENTS) {
      throw wrong("--clients %d is outside 1..%d".formatted(clients, MOST_CLIENTS));
    }
    return new SoakOptions(
        duration,
        seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(1, 1_000_000)),
        clients,
        output.orElse(Place.root().resolve("target/soak")));
  }

  private ParameterException wrong(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
