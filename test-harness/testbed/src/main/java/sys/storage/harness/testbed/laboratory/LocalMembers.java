package sys.storage.harness.testbed.laboratory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;

/**
 * A cluster on loopback addresses that runs without an operator. It has three members, or one if
 * the machine has only one loopback address.
 */
public final class LocalMembers implements AutoCloseable {

  static final UUID CLUSTER = new UUID(0, 1);
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration TIMEOUT = Duration.ofSeconds(25);
  private static final int MEMBERS = 3;
  private static final int MOST_MEMBERS = 9;

  /**
   * One member.
   *
   * @param etcd the address of the member's etcd API
   */
  public record Node(BackgroundProcess process, URI api, URI etcd, AdminClient admin) {}

  private final List<String> command;
  private final LabHome home;
  private final Launcher launcher;
  private final Optional<LoopbackCertificate> certificate;
  private final HttpClient http;
  private final MemberLauncher ports = MemberLauncher.onFreePorts();
  private final int etcdPort = FreePorts.next();
  private final List<Node> nodes = new ArrayList<>();

  /**
   * Prepares the cluster without starting it.
   *
   * @param command the command that starts a member
   * @param home the directory for data and logs, which {@link #close} removes
   */
  public LocalMembers(List<String> command, LabHome home) {
    this(command, home, Optional.empty());
  }

  /** Prepares a cluster that uses TLS on all ports if a certificate is given. */
  public LocalMembers(
      List<String> command, LabHome home, Optional<LoopbackCertificate> certificate) {
    this.certificate = certificate;
    this.http = LoopbackCertificate.httpClient(certificate);
    this.command = List.copyOf(command);
    this.home = home;
    this.launcher = new Launcher(home);
  }

  /** Starts the members. On return, all of them are voters and the first one is the leader. */
  public List<Node> start() throws IOException {
    return start(_ -> Map.of(), MEMBERS);
  }

  /** Starts a cluster of the given size, with environment variables for each member's number. */
  public List<Node> start(IntFunction<Map<String, String>> environment, int size)
      throws IOException {
    home.create();

    int members = hasAddress(address(size)) ? size : 1;
    for (int number = 1; number <= members; number++) {
      nodes.add(launch(number, environment.apply(number)));
    }
    nodes.forEach(LocalMembers::awaitStart);
    ClusterFormation.form(CLUSTER, nodes.stream().map(Node::admin).toList(), LIMIT);
    return List.copyOf(nodes);
  }

  /** Kills the members with SIGKILL, and removes their data. Thread-safe. */
  @Override
  public void close() {
    launcher.close();
    for (int number = 1; number <= MOST_MEMBERS; number++) {
      BackgroundProcess.find(home.directory(), name(number)).ifPresent(BackgroundProcess::kill);
    }
    http.shutdownNow();
    home.remove();
  }

  /** The flags with which {@code raft-node voters} finds these members. */
  public List<String> addressFlags() {
    return Stream.concat(Stream.of("--admin-port=" + ports.adminPort()), peerFlags().stream())
        .toList();
  }

  private List<String> peerFlags() {
    var flags = new ArrayList<>(List.of("--peer-host=127.0.0.{name}"));
    certificate.ifPresent(it -> flags.add("--tls-dir=" + it.directory()));
    return flags;
  }

  /** Starts or restarts one process, without adding it to the cluster. Numbers begin at 1. */
  public Node launch(int number, Map<String, String> environment) {
    return launch(number, environment, AdminSecrets.NONE);
  }

  /** Starts one process, and returns it with an admin client that shows these secrets. */
  public Node launch(int number, Map<String, String> environment, AdminSecrets secrets) {
    String address = address(number);
    var words = new ArrayList<>(command);
    words.addAll(
        ports.flags(Integer.toString(number), address, home.directory().resolve("data-" + number)));
    words.add("--etcd-port=" + etcdPort);
    words.addAll(peerFlags());
    String host = (certificate.isPresent() ? "https://" : "http://") + address + ":";
    return new Node(
        launcher.start(name(number), words, environment),
        URI.create(host + ports.clientPort()),
        URI.create(host + etcdPort),
        new AdminClient(http, URI.create(host + ports.adminPort()), TIMEOUT, secrets));
  }

  /** Returns once the member answers on its admin port. */
  public static void awaitStart(Node node) {
    Waiting.until(
        "node",
        node.process(),
        LIMIT,
        () -> node.admin().status(false) instanceof Answer.Ok<NodeStatus>);
  }

  private static String name(int number) {
    return "node-" + number;
  }

  private static String address(int number) {
    return "127.0.0." + number;
  }

  /** macOS has only 127.0.0.1. */
  private static boolean hasAddress(String address) {
    try (var socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(address, 0));
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
