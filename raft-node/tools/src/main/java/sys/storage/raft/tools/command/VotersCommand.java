package sys.storage.raft.tools.command;

import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import sys.storage.raft.tools.voters.VoterChange;

/** The command {@code raft-node voters}, for members that run without Kubernetes. */
@Command(
    name = "voters",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Makes the named, running members the voters of their cluster, through joint consensus.",
      "If the command is interrupted, run it again to continue."
    },
    footer = {
      "",
      "Examples:",
      "  raft-node voters --create kv1 kv2 kv3",
      "  raft-node voters kv1 kv2 kv3 kv4 kv5",
      "  raft-node voters --allow-removal kv3 kv4 kv5"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the named members are the voters",
      "1:the change is not complete",
      "2:invalid arguments"
    })
public final class VotersCommand implements Callable<Integer> {

  @Option(
      names = "--create",
      description = "Create a new, empty cluster if all named members are blank.")
  private boolean create;

  @Option(
      names = "--allow-removal",
      description = "Permanently remove the members that are not named.")
  private boolean allowRemoval;

  @Mixin private AdminConnection connection = new AdminConnection();

  @Override
  public Integer call() throws InterruptedException {
    var goal =
        new VoterChange.Goal(
            connection.names(),
            create ? Optional.of(UUID.randomUUID()) : Optional.empty(),
            allowRemoval);
    return connection.run((members, progress, timeout) -> {
      new VoterChange(goal, members::apply, progress).run(timeout);
      progress.accept("the voters are " + String.join(", ", goal.voters()));
    });
  }
}
