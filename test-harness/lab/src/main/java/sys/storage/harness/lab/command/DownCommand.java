package sys.storage.harness.lab.command;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import sys.storage.harness.kubernetes.machine.DirectoryLock;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.harness.testbed.terminal.Terminal;

/** Stops the laboratory, and removes its data. */
@Command(
    name = "down",
    mixinStandardHelpOptions = true,
    description =
        "Stops everything that bin/lab up started, including all pods of the local test cluster,"
            + " and removes its data. With --cluster=current, stops only the operator; the"
            + " RaftClusters keep running.")
final class DownCommand implements Callable<Integer> {

  @Mixin private Place place = new Place();

  @Override
  public Integer call() throws IOException {
    var terminal = Terminal.standardOutput();
    try (Laboratory laboratory = place.laboratory()) {
      if (!laboratory.home().exists() || laboratory.home().isRemnant()) {
        int ended = laboratory.stop();
        if (ended > 0) {
          laboratory.home().removeRemnant();
        }
        terminal.line(
            ended == 0
                ? "nothing is running in " + laboratory.home().directory()
                : "stopped %d processes; %s had already been removed"
                    .formatted(ended, laboratory.home().directory()));
        return 0;
      }
      terminal.progress("stopping …");
      try (DirectoryLock _ = laboratory.home().lock()) {
        laboratory.stop();
        laboratory.home().remove();
      }
      terminal.line("stopped; " + laboratory.home().directory() + " was removed");
    }
    return 0;
  }
}
