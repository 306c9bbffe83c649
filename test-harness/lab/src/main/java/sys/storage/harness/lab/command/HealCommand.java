package sys.storage.harness.lab.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Removes all injected faults. */
@Command(
    name = "heal",
    mixinStandardHelpOptions = true,
    description =
        "Removes all injected faults from a cluster. Returns once all members can reach each"
            + " other.")
final class HealCommand implements Callable<Integer> {

  @Mixin private FaultOptions options = new FaultOptions();

  @Override
  public Integer call() {
    return new FaultWork(options)
        .with(tools -> {
          int ended = tools.network().heal();
          tools.journal().allEnded();
          return ended == 0
              ? "there was nothing to heal: all members can reach each other"
              : "healed, %d fault rules removed: all members can reach each other".formatted(ended);
        });
  }
}
