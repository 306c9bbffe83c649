package sys.storage.harness.lab.command;

import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The top-level command of {@code bin/lab}. */
@Command(
    name = "bin/lab",
    description = "The RaftCluster laboratory: a local test cluster, and experiments to run on it.",
    mixinStandardHelpOptions = true,
    version = "raftcluster 0.7.0",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      DemoCommand.class,
      LiveCommand.class,
      UpCommand.class,
      DownCommand.class,
      StatusCommand.class,
      BugCommand.class,
      SoakCommand.class,
      RobustnessCommand.class,
      BenchCommand.class,
      PartitionCommand.class,
      HealCommand.class,
      LeaderKillCommand.class,
      DelayCommand.class,
      FsyncSlowCommand.class,
      StartCacheCommand.class,
      CommandLine.HelpCommand.class
    },
    footer = {
      "",
      "Exit codes:",
      "  0    success",
      "  1    the demo lost data or one of its steps failed; a bug was not reproduced; a history"
          + " is not linearizable; the soak test, the robustness test or a benchmark step"
          + " failed",
      "  2    invalid usage; a history cannot be read, or its check is inconclusive",
      "  3    a prerequisite is missing or did not start",
      "  130  Ctrl-C (143 for SIGTERM); everything that was started is stopped"
    })
public final class LabCommand {

  /** The exit code for a prerequisite that is missing or did not start. */
  static final int UNAVAILABLE = 3;

  /** Runs the subcommand that the arguments name, and returns its exit code. */
  public static int execute(String... arguments) {
    var line = new CommandLine(new LabCommand());
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setExecutionExceptionHandler(new Failures());
    line.addSubcommand(
        new CommandLine(new CheckCommand()).setUnmatchedOptionsArePositionalParams(true));
    if (arguments.length == 0) {
      line.usage(System.out);
      return 0;
    }
    return line.execute(arguments);
  }
}
