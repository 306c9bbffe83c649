package sys.storage.raft.tools.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The program {@code test-harness/clients/sessions}, which keeps sessions and a waiting lock with
 * etcd's Go client.
 */
final class GoClients implements AutoCloseable {
  private static final String NAME = "sessions";

  private final Site site;
  private final Process process;

  GoClients(Site site, List<String> hosts, int port, int clients, Duration session)
      throws IOException {
    this.site = site;
    var command =
        new ArrayList<>(
            List.of(
                Site.PROJECT.resolve("target/" + NAME).toString(),
                "--clients=" + clients,
                "--ttl=" + session.toSeconds()));
    command.addAll(site.clientFlags(hosts, port));
    process = site.launch(NAME, command);
  }

  void awaitReady() throws IOException {
    site.journal.waitFor("the Go clients", () -> !process.isAlive() || output().contains("ready"));
    assertThat(output()).contains("ready");
  }

  /** Lets the clients check what they have kept, and returns their summary. */
  String verify() throws IOException {
    process.getOutputStream().close();
    site.journal.waitFor("the end of the Go clients", () -> !process.isAlive());
    String last = output().getLast();
    assertThat(process.exitValue())
        .as("the exit code of the Go clients, which said: %s", last)
        .isZero();
    return last;
  }

  private List<String> output() throws IOException {
    return Files.readAllLines(site.log(NAME));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
