package sys.storage.harness.lab.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sys.storage.harness.kubernetes.machine.DirectoryLock;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.laboratory.Laboratory.Ground;
import sys.storage.harness.testbed.terminal.Ink;
import sys.storage.harness.testbed.terminal.Terminal;

/** Starts the laboratory and leaves it running. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description = {
      "Starts the local test cluster and the operator in the background, installs the RaftCluster"
          + " CRD, and prints the KUBECONFIG to use. Members on this cluster accept injected"
          + " faults, such as bin/lab partition.",
      "The operator is not restarted automatically: if it exits, run bin/lab up again."
    })
final class UpCommand implements Callable<Integer> {

  @Mixin private Place place = new Place();

  @Override
  public Integer call() throws IOException {
    var terminal = Terminal.standardOutput();
    try (Laboratory laboratory = place.laboratory();
        DirectoryLock _ = laboratory.home().lock()) {
      if (laboratory.running()) {
        terminal.line("already running in " + laboratory.home().directory());
      } else {
        start(laboratory, terminal);
      }
      nextSteps(laboratory, terminal);
    }
    return 0;
  }

  /** Starts whatever is not running yet, and leaves it running. */
  static void start(Laboratory laboratory, Terminal terminal) {
    laboratory.clearKilled().ifPresent(terminal::line);
    if (laboratory.lostOperator()) {
      terminal.line(
          "the operator had exited (%s): starting it again".formatted(laboratory.operatorLog()));
    }
    // If this fails, a control plane that was already running keeps running, with its clusters.
    try (Interruption _ = Interruption.during(terminal, laboratory::abandon)) {
      laboratory.startForFaults(terminal::progress);
    } catch (RuntimeException e) {
      laboratory.abandon();
      throw e;
    } finally {
      terminal.eraseProgress();
    }
    terminal.line(
        terminal.paint(Ink.GOOD, "running") + "; logs in " + laboratory.home().directory());
  }

  private void nextSteps(Laboratory laboratory, Terminal terminal) {
    laboratory
        .missingImage(laboratory.read(Place.EXAMPLE).getSpec().image())
        .ifPresent(why -> terminal.line(terminal.paint(Ink.WARN, "warning: " + why)));
    terminal.line();
    String there =
        switch (place.ground) {
          case EMBEDDED -> "";
          case CURRENT -> " --cluster=current";
        };
    if (place.ground == Ground.EMBEDDED) {
      command(
          terminal, "export KUBECONFIG=" + quoted(laboratory.home().kubeconfig().toString()), "");
    }
    command(terminal, "kubectl apply -f " + Place.EXAMPLE, "create a cluster of three");
    command(terminal, "kubectl wait --for=condition=Ready raftcluster/demo --timeout=5m", "");
    command(
        terminal,
        "kubectl patch raftcluster demo --type=merge -p '{\"spec\":{\"replicas\":5}}'",
        "scale it");
    command(terminal, "kubectl get raftcluster demo -w", "watch the steps");
    command(terminal, "bin/lab status" + there, "watch the members");
    command(terminal, "bin/lab down" + there, "stop and remove everything");
  }

  /** Quotes a path, if necessary, so that a shell reads it as one word. */
  private static String quoted(String path) {
    return path.matches("[\\w./-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }

  private static void command(Terminal terminal, String command, String comment) {
    terminal.line(
        "  "
            + terminal.paint(Ink.COMMAND, command)
            + (comment.isEmpty() ? "" : terminal.paint(Ink.FAINT, "   # " + comment)));
  }
}
