package sys.storage.raft.node;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.node.directory.MemberNameValidator;
import sys.storage.raft.node.tls.NodeTls;
import sys.storage.raft.node.voters.VoterChange;

/** The command {@code raft-node voters}, for members that run without Kubernetes. */
@Command(
    name = "voters",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Makes the named, running members the voters of their cluster, through joint consensus.",
      "If the command is interrupted, run it again to continue."
    },
    footer = {
      "",
      "Examples:",
      "  raft-node voters --create kv1 kv2 kv3",
      "  raft-node voters kv1 kv2 kv3 kv4 kv5",
      "  raft-node voters --allow-removal kv3 kv4 kv5"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the named members are the voters",
      "1:the change is not complete",
      "2:invalid arguments"
    })
final class VotersCommand implements Callable<Integer> {

  private static final int MOST_VOTERS = 9;
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  @Parameters(
      arity = "1..*",
      split = ",",
      paramLabel = "NAME",
      description = "The --name of each voter, including those that stay.")
  private List<String> names = List.of();

  @Option(
      names = "--create",
      description = "Create a new, empty cluster if all named members are blank.")
  private boolean create;

  @Option(
      names = "--allow-removal",
      description = "Permanently remove the members that are not named.")
  private boolean allowRemoval;

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = NodeSettings.DurationConverter.class,
      description = "When to give up; default 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  @Option(
      names = "--peer-host",
      paramLabel = "TEMPLATE",
      defaultValue = "${env:RAFT_PEER_HOST:-}",
      description = "Template for a member's host name. RAFT_PEER_HOST; default {name}.")
  private String peerHost = "";

  @Option(
      names = "--admin-port",
      paramLabel = "PORT",
      defaultValue = "${env:RAFT_ADMIN_PORT:-9090}",
      description = "The members' admin port. RAFT_ADMIN_PORT; default 9090.")
  private int adminPort;

  @Option(
      names = "--admin-secrets",
      paramLabel = "FILE",
      defaultValue = "${env:RAFT_ADMIN_SECRETS:-}",
      description = "Secrets of the admin API, one per line. RAFT_ADMIN_SECRETS.")
  private String secretsFile = "";

  @Option(
      names = "--tls-dir",
      paramLabel = "DIR",
      defaultValue = "${env:RAFT_TLS_DIR:-}",
      description = "A member's tls.crt, tls.key and ca.crt, if the members use TLS. RAFT_TLS_DIR.")
  private String tlsDir = "";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    check();
    var goal =
        new VoterChange.Goal(
            new TreeSet<>(names),
            create ? Optional.of(UUID.randomUUID()) : Optional.empty(),
            allowRemoval);
    PrintWriter out = spec.commandLine().getOut();
    try (HttpClient http = httpClient()) {
      AdminSecrets secrets =
          secretsFile.isEmpty()
              ? AdminSecrets.NONE
              : AdminSecrets.of(Files.readString(Path.of(secretsFile)));
      new VoterChange(
              goal,
              name -> new AdminClient(http, address(name), CALL_TIMEOUT, secrets),
              line -> out.println(printable(line)))
          .run(timeout);
      out.println("the voters are " + String.join(", ", goal.voters()));
      return 0;
    } catch (VoterChange.Failure e) {
      return fail(String.valueOf(e.getMessage()));
    } catch (IOException | IllegalArgumentException e) {
      return fail("cannot use --admin-secrets or --tls-dir: " + e);
    }
  }

  private void check() {
    try {
      if (names.isEmpty()
          || names.size() > MOST_VOTERS
          || Set.copyOf(names).size() < names.size()) {
        throw new IllegalArgumentException("name 1 to %d different members".formatted(MOST_VOTERS));
      }
      NodeSettings.requirePort("--admin-port", adminPort);
      for (String name : names) {
        MemberNameValidator.check(name);
        NodeSettings.requireHost("--peer-host", host(name));
      }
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

  private String host(String name) {
    return peerHost.isEmpty() ? name : peerHost.replace(HostTemplatePeerAddresses.NAME, name);
  }

  private URI address(String name) {
    return URI.create(
        (tlsDir.isEmpty() ? "http://" : "https://")
            + HostTemplatePeerAddresses.bracketed(host(name))
            + ":"
            + adminPort);
  }

  private int fail(String reason) {
    spec.commandLine().getErr().println("voters: " + printable(reason));
    return 1;
  }

  /** A message may quote the response of a server that is no member. */
  private static String printable(String text) {
    return text.replaceAll("\\p{Cc}", " ");
  }
}
