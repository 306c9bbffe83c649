package sys.storage.raft.tools.command;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import sys.storage.raft.backup.AdminSecretOptions;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.EtcdMoveApi;
import sys.storage.raft.client.settings.Durations;
import sys.storage.raft.engine.admin.problem.Printable;
import sys.storage.raft.engine.storage.directory.PeerHosts;
import sys.storage.raft.tls.NodeTls;
import sys.storage.raft.tools.voters.Steps;

/** The arguments with which a command reaches the admin ports of a cluster's members. */
final class AdminConnection {

  private static final int MOST_VOTERS = 9;
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  @Parameters(
      arity = "1..*",
      split = ",",
      paramLabel = "NAME",
      description = "The --name of each voter, including those that stay.")
  private List<String> names = List.of();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = OfDuration.class,
      description =
          "When to give up. It replaces any time that the command's description names. Other waits end by default after 10m in which no data moves.")
  private Optional<Duration> timeout = Optional.empty();

  @Option(
      names = "--peer-host",
      paramLabel = "TEMPLATE",
      defaultValue = "${env:RAFT_PEER_HOST:-}",
      description = "The members' hosts, as for a member. RAFT_PEER_HOST; default {name}.")
  private String peerHost = "";

  @Option(
      names = "--admin-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_ADMIN_PORT:-9090}",
      description = "The members' admin port. RAFT_ADMIN_PORT; default 9090.")
  private int adminPort;

  @Mixin private AdminSecretOptions secretOptions = new AdminSecretOptions();

  @Option(
      names = "--tls-dir",
      paramLabel = "DIR",
      defaultValue = "${env:RAFT_TLS_DIR:-}",
      description = "A member's tls.crt, tls.key and ca.crt, if the members use TLS. RAFT_TLS_DIR.")
  private String tlsDir = "";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  interface Task {
    void run(
        Function<String, EtcdMoveApi> members, Consumer<String> progress, Steps.Timeout timeout)
        throws Steps.Failure, InterruptedException;
  }

  SortedSet<String> names() {
    return new TreeSet<>(names);
  }

  /** Runs the task, prints its progress or failure, and returns the exit code. */
  int run(Task task) throws InterruptedException {
    return run(spec.name(), task);
  }

  /**
   * @param failure the words before the reason of a failure
   */
  int run(String failure, Task task) throws InterruptedException {
    check();
    try (HttpClient http = httpClient()) {
      AdminSecrets secrets = secretOptions.read();
      task.run(
          name -> new AdminClient(http, address(name), CALL_TIMEOUT, secrets),
          line -> spec.commandLine().getOut().println(Printable.of(line)),
          new Steps.Timeout(timeout.orElse(DEFAULT_TIMEOUT), timeout.isEmpty()));
      return 0;
    } catch (Steps.Failure e) {
      return fail(failure, String.valueOf(e.getMessage()));
    } catch (IOException | IllegalArgumentException e) {
      return fail(failure, "cannot use --admin-secrets, root's password or --tls-dir:  " + e);
    }
  }

  private void check() {
    try {
      if (names.isEmpty()
          || names.size() > MOST_VOTERS
          || Set.copyOf(names).size() < names.size()) {
        throw new IllegalArgumentException("name 1 to %d different members".formatted(MOST_VOTERS));
      }
      PeerHosts.requirePort("--admin-port", adminPort);
      names.forEach(hosts()::check);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
    }
  }

  private HttpClient httpClient() throws IOException {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    if (!tlsDir.isEmpty()) {
      try (NodeTls tls = NodeTls.open(Path.of(tlsDir))) {
        builder.sslContext(tls.context());
      }
    }
    return builder.build();
  }

  private PeerHosts hosts() {
    return PeerHosts.parse(peerHost.isEmpty() ? PeerHosts.NAME : peerHost);
  }

  private URI address(String name) {
    return hosts().address(tlsDir.isEmpty() ? "http" : "https", name, adminPort);
  }

  private int fail(String failure, String reason) {
    spec.commandLine().getErr().println(failure + ": " + Printable.of(reason));
    return 1;
  }

  static final class OfDuration implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return Durations.parse(text)
          .orElseThrow(() -> new TypeConversionException(Durations.objection(text)));
    }
  }
}
