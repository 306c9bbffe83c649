package sys.storage.harness.lab.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import sys.storage.harness.testbed.laboratory.StartCache;
import sys.storage.harness.testbed.terminal.Terminal;

/** Creates the members' start cache. The build runs this command. */
@Command(
    name = "start-cache",
    hidden = true,
    mixinStandardHelpOptions = true,
    description =
        "Creates the cache that lets members start faster. make build and make docker-build run"
            + " this command.")
final class StartCacheCommand implements Callable<Integer> {

  @Parameters(index = "0", paramLabel = "FILE", description = "The cache file to write.")
  private Path file = Path.of("");

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "WORD",
      description =
          "Command that starts a member which will use the cache, given after --. Default:"
              + " bin/raft-node.")
  private List<String> node = List.of(Place.root().resolve("bin/raft-node").toString());

  @Override
  public Integer call() throws IOException {
    var cache = new StartCache(node);
    try (Interruption _ = Interruption.during(Terminal.standardOutput(), cache::abandon)) {
      cache.write(file.toAbsolutePath());
    }
    return 0;
  }
}
