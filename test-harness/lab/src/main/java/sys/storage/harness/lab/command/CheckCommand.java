package sys.storage.harness.lab.command;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sys.storage.raft.client.settings.UserText;

/** Passes all arguments to the linearizability checker's own command. */
@Command(
    name = "check",
    description =
        "Checks whether recorded histories are linearizable; bin/lab check --help lists the"
            + " options.")
final class CheckCommand implements Callable<Integer> {

  @Parameters(paramLabel = "OPTION|FILE", description = "Arguments for the checker.")
  private List<String> arguments = List.of();

  @Override
  public Integer call() {
    return sys.storage.harness.linearizability.command.CheckCommand.run(
        arguments, System.out, System.err, UserText::toUtf8);
  }
}
