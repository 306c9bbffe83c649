package sys.storage.harness.lab.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import sys.storage.harness.kubernetes.machine.DirectoryLock;
import sys.storage.harness.lab.demo.Demo;
import sys.storage.harness.lab.demo.DemoOptions;
import sys.storage.harness.lab.demo.DemoResult;
import sys.storage.harness.lab.demo.Picture;
import sys.storage.harness.lab.demo.Report;
import sys.storage.harness.testbed.figures.Figure;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.load.LoadOptions;
import sys.storage.harness.testbed.terminal.Terminal;

/** Runs the demonstration. */
@Command(
    name = "demo",
    mixinStandardHelpOptions = true,
    description = {
      "Starts a separate local test cluster and creates a cluster of three members. 64 clients"
          + " write at full speed while the cluster is scaled 3 -> 5 -> 3 -> 5. The demo kills"
          + " the leader, and kills the operator in the middle of a joint change. It then checks"
          + " that no acknowledged write was lost. Everything is stopped and removed at the end.",
      "Fails if a write was lost, a read went backwards, or a step did not complete."
    })
final class DemoCommand implements Callable<Integer> {

  private static final String NAME = "demo";
  private static final int CLIENTS = 64;

  @Mixin private Place place = new Place();

  @Option(names = "--strict-figures", description = "Also fail if a measurement misses its target.")
  private boolean strictFigures;

  @Option(
      names = "--history",
      paramLabel = "FILE",
      description =
          "File that records every operation, as JSON lines (default: target/demo-history.jsonl).")
  private Optional<Path> history = Optional.empty();

  @Option(
      names = "--picture",
      paramLabel = "FILE",
      description = "SVG file for the chart of the run (default: target/demo.svg).")
  private Optional<Path> picture = Optional.empty();

  @Mixin private NamespaceOption namespace = new NamespaceOption();

  @Override
  public Integer call() throws IOException {
    var terminal = Terminal.standardOutput();
    try (Laboratory laboratory = place.laboratory(".lab-demo");
        DirectoryLock _ = laboratory.home().lock()) {
      place.clear(laboratory, terminal);
      return run(laboratory, terminal);
    }
  }

  private int run(Laboratory laboratory, Terminal terminal) throws IOException {
    var demo = new Demo(laboratory, terminal, options());
    if (place.ground == Ground.CURRENT) {
      requireFitCluster(laboratory, demo);
    }
    DemoResult result;
    try (Interruption _ = Interruption.during(terminal, () -> endAll(laboratory, demo))) {
      result = demo.run();
      draw(result);
      new Report(terminal).print(result);
      if (result.passed()) {
        endAll(laboratory, demo);
      } else {
        stop(laboratory, demo);
        terminal.line(
            "logs and data are kept in %s until the next demo"
                .formatted(laboratory.home().directory()));
      }
    } catch (RuntimeException | IOException e) {
      laboratory.stop();
      throw e;
    }
    boolean figuresMet = result.figures().stream().allMatch(Figure::met);
    return result.passed() && (figuresMet || !strictFigures) ? 0 : 1;
  }

  private void draw(DemoResult result) throws IOException {
    Optional<String> svg = Picture.of(result);
    if (svg.isPresent()) {
      Files.writeString(picture.orElse(Place.root().resolve("target/demo.svg")), svg.get());
    }
  }

  private void requireFitCluster(Laboratory laboratory, Demo demo) {
    try {
      demo.requireFitCluster();
    } catch (RuntimeException e) {
      removeHome(laboratory);
      throw e;
    }
  }

  private void endAll(Laboratory laboratory, Demo demo) {
    stop(laboratory, demo);
    removeHome(laboratory);
  }

  /**
   * Stops the laboratory. On the user's own Kubernetes cluster nothing is removed automatically, so
   * the RaftCluster is deleted first, while the operator is still running.
   */
  private void stop(Laboratory laboratory, Demo demo) {
    try {
      if (place.ground == Ground.CURRENT) {
        demo.withdraw();
      }
    } finally {
      laboratory.stop();
    }
  }

  /** Removes the default home directory. One that the user has chosen is kept, with its logs. */
  private void removeHome(Laboratory laboratory) {
    if (place.home.isEmpty()) {
      laboratory.home().remove();
    }
  }

  private DemoOptions options() {
    return new DemoOptions(
        Place.EXAMPLE,
        namespace.value(),
        NAME,
        history.orElse(Place.root().resolve("target/demo-history.jsonl")),
        LoadOptions.STEADY.withClients(CLIENTS));
  }
}
