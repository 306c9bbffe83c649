package sys.storage.harness.lab.livepage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.fixtures.TcpProxy;
import sys.storage.harness.patience.Eventually;
import sys.storage.harness.testbed.laboratory.ClusterFormation;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * Three member processes whose names have no numbers. Each reaches the others only through links
 * that the test can silence, on all ports, so a partition also separates their web pages.
 */
final class ThreeCities implements AutoCloseable {

  /** The first one has the address 127.0.0.1, which the browser may open. */
  static final List<String> NAMES = List.of("paris", "berlin", "oslo");

  private static final Path NODE = Path.of(System.getProperty("project.root"), "bin", "raft-node");
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final Path directory;
  private final MemberLauncher ports = MemberLauncher.onFreePorts();
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, Process> processes = new HashMap<>();
  private final List<Link> links = new ArrayList<>();

  private record Link(String from, String to, TcpProxy proxy) {}

  ThreeCities(Path directory) {
    this.directory = directory;
  }

  /** Forms the cluster, with berlin as its leader. */
  void form() throws IOException {
    for (String from : NAMES) {
      var hosts = new ArrayList<>(List.of("127.0.0.1 localhost"));
      for (String to : NAMES) {
        String entrance = "127.0.%d.%d".formatted(number(from), number(to));
        hosts.add(entrance + " " + to);
        for (int port : List.of(ports.clientPort(), ports.peerPort(), ports.adminPort())) {
          var target = Optional.of(new InetSocketAddress(address(to), port));
          links.add(
              new Link(
                  from,
                  to,
                  new TcpProxy(
                      new InetSocketAddress(entrance, port), Duration.ZERO, () -> target)));
        }
      }
      Files.write(directory.resolve(from + ".hosts"), hosts);
      start(from);
    }
    List<AdminClient> admins = List.of(admin("berlin"), admin("oslo"), admin("paris"));
    admins.forEach(it ->
        Eventually.await("a member starts")
            .atMost(LIMIT)
            .until(() -> it.status(false) instanceof Answer.Ok<NodeStatus>));
    ClusterFormation.form(new UUID(0, 1), admins, LIMIT);
  }

  void start(String name) throws IOException {
    var command = new ArrayList<>(List.of(NODE.toString(), "--peer-host={name}", "--etcd-port=0"));
    command.addAll(ports.flags(name, address(name), directory.resolve(name)));
    ProcessBuilder builder = MemberLauncher.process(command, directory.resolve(name + ".log"));
    builder
        .environment()
        .merge(
            "JAVA_OPTS",
            " -Djdk.net.hosts.file=" + directory.resolve(name + ".hosts"),
            String::concat);
    processes.put(name, builder.start());
  }

  URI page() {
    return URI.create("http://127.0.0.1:%d/".formatted(ports.clientPort()));
  }

  /** Sends a signal such as {@code STOP}. */
  void signal(String signal, String... names) throws IOException, InterruptedException {
    for (String name : names) {
      long pid = Objects.requireNonNull(processes.get(name)).pid();
      assertThat(
              new ProcessBuilder("sh", "-c", "kill -%s %d".formatted(signal, pid))
                  .start()
                  .waitFor())
          .isZero();
    }
  }

  /** Holds back every byte between a member and the others, and closes no connection. */
  void isolate(String name) {
    links.stream()
        .filter(it -> it.from.equals(name) != it.to.equals(name))
        .forEach(it -> it.proxy.freeze());
  }

  void heal() {
    links.forEach(it -> it.proxy.restore());
  }

  private AdminClient admin(String name) {
    return new AdminClient(
        http,
        URI.create("http://%s:%d".formatted(address(name), ports.adminPort())),
        LIMIT,
        AdminSecrets.NONE);
  }

  private static int number(String name) {
    return NAMES.indexOf(name) + 1;
  }

  private static String address(String name) {
    return "127.0.0." + number(name);
  }

  @Override
  public void close() {
    processes.values().forEach(it -> it.destroyForcibly().onExit().join());
    links.forEach(it -> it.proxy.close());
    http.shutdownNow();
  }
}
