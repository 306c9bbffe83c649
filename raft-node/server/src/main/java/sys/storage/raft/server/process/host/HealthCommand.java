package sys.storage.raft.server.process.host;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code raft-node health}, for Docker and for scripts. */
@Command(
    name = "health",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description =
        "Asks the member on this machine whether it is ready. Needs no certificate or login.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the member is ready",
      "1:it is not ready, or does not answer",
      "2:invalid arguments"
    })
public final class HealthCommand implements Callable<Integer> {

  @Option(
      names = "--bind-address",
      paramLabel = "ADDRESS",
      defaultValue = "${env:RAFT_BIND_ADDRESS:-0.0.0.0}",
      description = "The address that the member listens on. RAFT_BIND_ADDRESS; default 0.0.0.0.")
  private String bindAddress = "";

  @Option(
      names = "--client-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_CLIENT_PORT:-8080}",
      description = "The member's client port. RAFT_CLIENT_PORT; default 8080.")
  private int clientPort;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    return HealthCheck.run(bindAddress, clientPort, spec.commandLine().getOut());
  }
}
