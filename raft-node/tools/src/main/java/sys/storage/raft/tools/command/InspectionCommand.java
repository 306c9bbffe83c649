package sys.storage.raft.tools.command;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import sys.storage.raft.client.admin.PrimaryAccess;
import sys.storage.raft.engine.admin.inspection.Archive;
import sys.storage.raft.engine.admin.problem.Printable;

/** What {@code usage}, {@code changes}, {@code rewind} and {@code quota} have in common. */
@Command(
    mixinStandardHelpOptions = true,
    sortOptions = false,
    abbreviateSynopsis = true,
    exitCodeListHeading = "%nExit codes:%n",
    footer = {
      "",
      "The command connects as etcdctl does: with these flags or the ETCDCTL_ variables, and by default to 127.0.0.1:2379. A user without the role root sees and rewinds only its own keys, and can neither get the usage nor set a quota. In a prefix and in the output, \\xNN stands for a byte."
    })
public abstract class InspectionCommand implements Callable<Integer> {
  private static final List<String> NAMES = List.of("usage", "changes", "rewind", "quota");

  @Option(names = "--json", description = "Print JSON, with one object on each line.")
  boolean json;

  @Mixin EtcdAccessOptions access = new EtcdAccessOptions();
  @Spec CommandSpec spec = CommandSpec.create();

  /**
   * Adds the commands only if an argument names one, so that a member starts without loading them.
   */
  public static void addTo(
      CommandLine program, Supplier<Archive.Flags> flags, String... arguments) {
    for (String name : NAMES) {
      if (List.of(arguments).contains(name)) {
        CommandLine command =
            switch (name) {
              case "changes" -> withArchive(ChangesCommand::new, flags.get());
              case "rewind" -> withArchive(RewindCommand::new, flags.get());
              case "quota" -> new CommandLine(new QuotaCommand());
              default -> new CommandLine(new UsageCommand());
            };
        program.addSubcommand(command);
      }
    }
  }

  private static CommandLine withArchive(
      Function<Archive.Flags, InspectionCommand> command, Archive.Flags flags) {
    return new CommandLine(command.apply(flags)).addMixin("archive", flags);
  }

  /** Returns the exit code. An {@link IllegalArgumentException} reports a wrong argument. */
  abstract int run(PrimaryAccess members, Listing listing) throws IOException, InterruptedException;

  /** Whether the command itself reads standard input, of which a password gets only one line. */
  boolean readsStandardInput() {
    return false;
  }

  @Override
  public final Integer call() throws InterruptedException {
    PrimaryAccess members = access.accessAsEtcdctl(readsStandardInput());
    try (var listing = new Listing(spec.commandLine())) {
      int exitCode = run(members, listing);
      listing.flush();
      return exitCode;
    } catch (IOException | IllegalArgumentException e) {
      spec.commandLine().getErr().println("Error: " + Printable.of(String.valueOf(e.getMessage())));
      return e instanceof IOException ? CommandLine.ExitCode.SOFTWARE : CommandLine.ExitCode.USAGE;
    }
  }
}
