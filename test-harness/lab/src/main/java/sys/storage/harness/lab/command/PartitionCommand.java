package sys.storage.harness.lab.command;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Partitions two groups of members from each other. */
@Command(
    name = "partition",
    mixinStandardHelpOptions = true,
    description = {
      "Blocks all traffic between two groups of members. Returns once a test message in each"
          + " direction is confirmed lost. Example: bin/lab partition demo-0,demo-1"
          + " demo-2,demo-3.",
      "Members in neither group keep all their connections. A second partition replaces the first"
          + " on the members that it names."
    })
final class PartitionCommand implements Callable<Integer> {

  @Mixin private FaultOptions options = new FaultOptions();

  @Parameters(
      index = "0",
      split = ",",
      paramLabel = "MEMBER",
      description = "The members of one group, separated by commas.")
  private List<String> left = List.of();

  @Parameters(
      index = "1",
      split = ",",
      paramLabel = "MEMBER",
      description = "The members of the other group.")
  private List<String> right = List.of();

  @Override
  public Integer call() {
    String text = "%s | %s".formatted(String.join(",", left), String.join(",", right));
    return new FaultWork(options)
        .make(
            "cut " + text,
            tools -> {
              tools.network().partition(left, right, options.ttl);
              return "cut in both directions: " + text;
            });
  }
}
