package sys.storage.harness.lab.command;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Delays all messages to and from a member. */
@Command(
    name = "delay",
    mixinStandardHelpOptions = true,
    description =
        "Delays every message to and from a member. Returns once the delay is measured in both"
            + " directions. Example: bin/lab delay demo-2 200ms.")
final class DelayCommand implements Callable<Integer> {

  private static final Duration LONGEST = Duration.ofSeconds(4);

  @Mixin private FaultOptions options = new FaultOptions();

  @Parameters(
      index = "0",
      paramLabel = "MEMBER",
      description = "The member whose messages are delayed.")
  private String member = "";

  @Parameters(
      index = "1",
      paramLabel = "DURATION",
      converter = FaultOptions.DurationConverter.class,
      description = "The delay, for example 200ms; at most 4s.")
  private Duration delay = Duration.ZERO;

  @Override
  public Integer call() {
    Duration checked = FaultWork.atMost(delay, LONGEST);
    String text = "%s by %d ms each way".formatted(member, checked.toMillis());
    return new FaultWork(options)
        .make(
            "delay " + text,
            tools -> {
              tools.network().delay(member, checked, options.ttl);
              return "delayed: " + text;
            });
  }
}
