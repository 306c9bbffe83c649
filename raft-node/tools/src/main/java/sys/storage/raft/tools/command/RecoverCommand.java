package sys.storage.raft.tools.command;

import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import sys.storage.raft.tools.voters.MajorityRecovery;

/** The command {@code raft-node recover}, for members that run without Kubernetes. */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Creates a new cluster from one survivor, after a majority of the voters is lost for good."
          + " Named members with an empty data directory then become voters.",
      "Without --from, the command only compares the survivors and recommends one."
    },
    footer = {
      "",
      "Examples:",
      "  raft-node recover kv1 kv2 kv3",
      "  raft-node recover --from=kv2 kv1 kv2 kv3"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the new cluster accepts writes",
      "1:--from is missing, or the recovery is refused or not complete",
      "2:invalid arguments"
    })
public final class RecoverCommand implements Callable<Integer> {

  @Option(
      names = "--from",
      paramLabel = "NAME",
      description = "The survivor. Acknowledged writes that this member lacks are lost.")
  private Optional<String> survivor = Optional.empty();

  @Mixin private AdminConnection connection = new AdminConnection();

  @Override
  public Integer call() throws InterruptedException {
    return connection.run((members, progress, timeout) ->
        new MajorityRecovery(connection.names(), members::apply, progress).run(survivor, timeout));
  }
}
