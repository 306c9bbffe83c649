package sys.storage.harness.spec;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line of {@code bin/spec}. */
@Command(
    name = "spec",
    mixinStandardHelpOptions = true,
    description =
        "Checks the TLA+ specification, and the code against it. TLA_TOOLS=FILE selects another jar of TLC.",
    subcommands = {ModelsCommand.class, TracesCommand.class, MutantsCommand.class})
public final class Main {

  private Main() {}

  public static void main(String[] arguments) {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    System.exit(
        new CommandLine(new Main())
            .setExecutionExceptionHandler((failure, _, _) -> report(failure))
            .execute(arguments));
  }

  private static int report(Exception failure) throws Exception {
    if (!(failure instanceof IOException || failure instanceof IllegalArgumentException)) {
      throw failure;
    }
    System.err.println(
        "spec: "
            + failure.getMessage()
            + (failure instanceof NoSuchFileException ? " does not exist" : ""));
    return 2;
  }
}
