package sys.storage.harness.lab.command;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import sys.storage.harness.kubernetes.machine.DirectoryLock;
import sys.storage.harness.lab.livepage.PageServer;
import sys.storage.harness.lab.livepage.RealShow;
import sys.storage.harness.lab.livepage.Show;
import sys.storage.harness.lab.livepage.SimulatedShow;
import sys.storage.harness.testbed.cluster.Cluster;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;
import sys.storage.raftcluster.api.RaftCluster;

/** Serves the page that shows why joint consensus is needed. */
@Command(
    name = "live",
    mixinStandardHelpOptions = true,
    description = {
      "Opens the page \"What does joint consensus buy you?\" in the browser. The page shows two"
          + " simulated clusters side by side, one with joint consensus and one without. You can"
          + " scale, partition and heal them. With --cluster, the page shows a real cluster,"
          + " which keeps running after this command exits.",
      "Runs until Ctrl-C. Only this machine can open the page."
    })
final class LiveCommand implements Callable<Integer> {

  private static final int HIGHEST_PORT = 65_535;
  private static final Duration READY_LIMIT = Duration.ofSeconds(90);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port on 127.0.0.1. Default: any free port.")
  private int port;

  @Option(names = "--no-browser", description = "Only print the address; do not open a browser.")
  private boolean noBrowser;

  @Option(
      names = "--cluster",
      paramLabel = "embedded|current",
      description =
          "Show a real cluster. embedded: use the local test cluster of bin/lab up, and start it"
              + " if necessary. current: use the current context of your kubeconfig.")
  private Optional<Ground> ground = Optional.empty();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      defaultValue = "demo",
      description = "Name of the real cluster. Default: ${DEFAULT-VALUE}.")
  private String name = "demo";

  @Mixin private NamespaceOption namespace = new NamespaceOption();

  @Override
  public Integer call() throws InterruptedException {
    var terminal = Terminal.standardOutput();
    if (port < 0 || port > HIGHEST_PORT) {
      throw new ParameterException(
          spec.commandLine(), "--port %d is outside 0..%d".formatted(port, HIGHEST_PORT));
    }
    try {
      if (ground.isPresent()) {
        showReal(ground.get(), terminal);
      } else {
        serve(new SimulatedShow(), terminal);
      }
    } catch (IOException e) {
      throw new LaboratoryException(String.valueOf(e.getMessage()));
    }
    return 0;
  }

  private void showReal(Ground where, Terminal terminal) throws IOException, InterruptedException {
    var place = new Place();
    place.ground = where;
    try (Laboratory laboratory = place.laboratory()) {
      if (where == Ground.EMBEDDED && !laboratory.running()) {
        try (DirectoryLock _ = laboratory.home().lock()) {
          UpCommand.start(laboratory, terminal);
        }
      }
      var cluster = new Cluster(laboratory.kubernetes(), namespace.value(), name);
      if (cluster.resource().isEmpty()) {
        create(cluster, laboratory, where, terminal);
      }
      var show = new RealShow(laboratory, cluster);
      try (Interruption _ = Interruption.during(terminal, show::close)) {
        serve(show, terminal);
      }
    }
  }

  /** Creates the example cluster, but never on the user's own Kubernetes cluster. */
  private void create(Cluster cluster, Laboratory laboratory, Ground where, Terminal terminal) {
    if (where == Ground.CURRENT) {
      throw new LaboratoryException(
          ("there is no RaftCluster %s in namespace %s: select another with --name and"
                      + " --namespace, or")
                  .formatted(name, namespace.value())
              + " create one: kubectl apply -f "
              + Place.EXAMPLE);
    }
    terminal.progress("creating a cluster of three …");
    RaftCluster resource = laboratory.read(Place.EXAMPLE);
    resource.getMetadata().setName(name);
    cluster.create(resource);
    cluster.awaitReady(resource.getSpec().replicas(), READY_LIMIT);
    terminal.eraseProgress();
  }

  private void serve(Show show, Terminal terminal) throws IOException, InterruptedException {
    try (PageServer server = new PageServer(port, show)) {
      terminal.line(terminal.paint(Ink.COMMAND, server.address().toString()));
      if (!noBrowser) {
        open(server.address());
      }
      terminal.line("press Ctrl-C to stop");
      new CountDownLatch(1).await();
    }
  }

  /** Opens a browser if there is a desktop. Otherwise the user has the printed address. */
  private static void open(URI address) {
    Optional<String> program = program();
    if (program.isEmpty()) {
      return;
    }
    try {
      new ProcessBuilder(List.of(program.get(), address.toString()))
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      // The program is not installed. The address has been printed, so the user can open it.
    }
  }

  private static Optional<String> program() {
    if (System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("mac")) {
      return Optional.of("open");
    }
    boolean desktop =
        Stream.of("DISPLAY", "WAYLAND_DISPLAY")
            .anyMatch(it -> !Optional.ofNullable(System.getenv(it)).orElse("").isEmpty());
    return desktop ? Optional.of("xdg-open") : Optional.empty();
  }
}
