package sys.storage.harness.lab.command;

import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes a member's disk slow. */
@Command(
    name = "fsync-slow",
    mixinStandardHelpOptions = true,
    description =
        "Slows down every fsync of a member. Returns once a slower fsync is measured. Example:"
            + " bin/lab fsync-slow demo-1 50ms.")
final class FsyncSlowCommand implements Callable<Integer> {

  private static final Duration LONGEST = Duration.ofSeconds(60);

  @Mixin private FaultOptions options = new FaultOptions();

  @Parameters(
      index = "0",
      paramLabel = "MEMBER",
      description = "The member whose disk is slowed down.")
  private String member = "";

  @Parameters(
      index = "1",
      paramLabel = "DURATION",
      converter = FaultOptions.DurationConverter.class,
      description = "The time added to each fsync, for example 50ms; at most 60s.")
  private Duration delay = Duration.ZERO;

  @Override
  public Integer call() {
    Duration checked = FaultWork.atMost(delay, LONGEST);
    return new FaultWork(options)
        .make(
            "fsync of %s slower by %d ms".formatted(member, checked.toMillis()),
            tools ->
                "slow disk: an fsync of %s takes %d ms"
                    .formatted(
                        member,
                        tools.network().slowFsync(member, checked, options.ttl).toMillis()));
  }
}
