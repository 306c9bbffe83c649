package sys.storage.harness.lab.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.terminal.Terminal;

/** The options that select a laboratory. */
final class Place {

  /** The manifest that the demo uses, and that users are told to start with. */
  static final Path EXAMPLE = Path.of("examples/raftcluster-safe.yaml");

  @Option(
      names = "--home",
      paramLabel = "DIR",
      description =
          "Directory for logs, pid files and data. Default, in the project directory: .lab, or"
              + " .lab-current with --cluster=current; demo, bug and soak use .lab-demo and so"
              + " on.")
  Optional<Path> home = Optional.empty();

  @Option(
      names = "--cluster",
      paramLabel = "embedded|current",
      defaultValue = "embedded",
      description =
          "embedded: the local test cluster, which runs as a process on this machine. current:"
              + " the current context of your kubeconfig. Default: ${DEFAULT-VALUE}.")
  Ground ground = Ground.EMBEDDED;

  Laboratory laboratory() {
    return laboratory(
        switch (ground) {
          case EMBEDDED -> ".lab";
          case CURRENT -> ".lab-current";
        });
  }

  /**
   * Returns the selected laboratory.
   *
   * @param name the name of the default home directory, inside the project directory
   */
  Laboratory laboratory(String name) {
    var laboratory = new Laboratory(new LabHome(home.orElse(root().resolve(name))), root(), ground);
    // Standard output may be read by a program.
    laboratory
        .usersContext()
        .ifPresent(it -> System.err.println("using the Kubernetes context " + it));
    return laboratory;
  }

  /**
   * Prepares for a run that starts its own laboratory, by removing what an earlier run left behind.
   * Fails if a laboratory is running in a home directory that the user has chosen.
   */
  void clear(Laboratory laboratory, Terminal terminal) throws IOException {
    if (home.isPresent() && laboratory.anythingRuns()) {
      throw new LaboratoryException(
          ("a laboratory is already running in %s: stop it with bin/lab down --home, or choose"
                  + " another directory")
              .formatted(laboratory.home().directory()));
    }
    laboratory.clear().ifPresent(terminal::line);
  }

  /** Returns the project directory, which {@code bin/lab} passes as a system property. */
  static Path root() {
    return Path.of(System.getProperty("project.root", "")).toAbsolutePath();
  }
}
