package sys.storage.harness.lab.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import sys.storage.harness.lab.laboratory.ClusterFormation;
import sys.storage.harness.lab.laboratory.FreePorts;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.NodeStatus;

/** A cluster of three voters, and of read replicas if a test asks for them. One thread. */
public final class Nodes implements AutoCloseable {

  public static final Duration LIMIT = Duration.ofSeconds(60);

  private static final UUID CLUSTER = new UUID(0, 0xA11);
  private static final int VOTERS = 3;

  /**
   * What a test chooses about its cluster.
   *
   * @param flags for every node
   */
  public record Setup(int replicas, boolean tls, List<String> flags) {}

  private final HttpClient http;
  private final List<NodeProcess> nodes;

  private Nodes(SSLContext tls, List<NodeProcess> nodes) {
    this.http = HttpClient.newBuilder().sslContext(tls).build();
    this.nodes = nodes;
  }

  /** Starts them and makes them a cluster, by the steps that an operator takes. The first leads. */
  public static Nodes start(Path root, Setup setup)
      throws IOException, InterruptedException, GeneralSecurityException {
    int count = VOTERS + setup.replicas();
    var flags = new ArrayList<>(setup.flags());
    SSLContext tls = SSLContext.getDefault();
    if (setup.tls()) {
      Path directory = root.resolve("tls");
      tls =
          LoopbackCertificate.write(
              directory, IntStream.rangeClosed(1, count).mapToObj(NodeProcess::address).toList());
      flags.add("--tls-dir=" + directory);
    }
    var ports =
        new NodeProcess.Ports(
            FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next());
    var processes = new ArrayList<NodeProcess>();
    for (int number = 1; number <= count; number++) {
      var own = new ArrayList<>(flags);
      own.add("--read-replica=" + (number > VOTERS));
      processes.add(new NodeProcess(number, root, ports, setup.tls() ? "https" : "http", own));
    }
    var cluster = new Nodes(tls, List.copyOf(processes));
    // Also when the test run is cut off nothing keeps running.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> processes.forEach(NodeProcess::close)));
    try {
      for (NodeProcess node : processes) {
        node.start();
      }
      cluster.form();
      return cluster;
    } catch (IOException | RuntimeException | AssertionError failure) {
      cluster.close();
      throw failure;
    }
  }

  private void form() {
    List<Member> members = nodes.stream().map(node -> awaitStatus(node).member()).toList();
    AdminApi founder = admin(nodes.getFirst());
    ClusterFormation.form(CLUSTER, founder, members.subList(0, VOTERS), LIMIT);
    if (members.size() > VOTERS) {
      ClusterFormation.addLearners(
          CLUSTER, founder, members.subList(VOTERS, members.size()), LIMIT);
    }
  }

  private AdminApi admin(NodeProcess node) {
    return new AdminClient(http, node.admin(), Duration.ofSeconds(25));
  }

  public NodeStatus awaitStatus(NodeProcess node) {
    return await("an answer of " + node.admin())
        .atMost(LIMIT)
        .until(() -> status(node), Optional::isPresent)
        .orElseThrow();
  }

  /** Empty if the node does not answer. */
  public Optional<NodeStatus> status(NodeProcess node) {
    return admin(node).status(false) instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        ? Optional.of(status)
        : Optional.empty();
  }

  /** Trusts the nodes, if they use TLS. */
  public SSLContext tls() {
    return http.sslContext();
  }

  /** The voters, then the replicas. */
  public List<NodeProcess> all() {
    return nodes;
  }

  public List<URI> apiAddresses() {
    return nodes.stream().map(NodeProcess::api).toList();
  }

  /** SIGKILL, as much at once as one thread can. */
  public void kill(List<Integer> victims) throws InterruptedException {
    for (int victim : victims) {
      nodes.get(victim).kill();
    }
    for (int victim : victims) {
      nodes.get(victim).awaitEnd();
    }
  }

  public void restart(List<Integer> victims) throws IOException {
    for (int victim : victims) {
      nodes.get(victim).start();
    }
  }

  /** Returns true as soon as a node has ended, or false after that time. */
  public boolean anyEndsWithin(Duration time) {
    return CompletableFuture.anyOf(
            nodes.stream().map(NodeProcess::end).toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> true)
        .completeOnTimeout(false, Math.max(1, time.toMillis()), TimeUnit.MILLISECONDS)
        .join();
  }

  /** A node that refuses to start, or stops by itself, has lost something. */
  public void assertAllRun() throws IOException {
    for (NodeProcess node : nodes) {
      assertThat(node.hasEnded())
          .as("%s ended by itself: %s", node, Files.readString(node.output()))
          .isFalse();
    }
  }

  /** The JVM ends when its heap is full, but a lack of direct memory shows only in the log. */
  public void assertNoneRanOutOfMemory() throws IOException {
    for (NodeProcess node : nodes) {
      assertThat(
              Files.readAllLines(node.output()).stream()
                  .filter(line -> line.matches(".*OutOf(Direct)?MemoryError.*"))
                  .limit(3))
          .as("the log of %s", node)
          .isEmpty();
    }
  }

  /** Returns when the processes are gone, so that their directories can be removed. */
  @Override
  public void close() {
    nodes.forEach(NodeProcess::close);
    nodes.stream().filter(node -> !node.hasEnded()).forEach(node -> node.end().join());
    http.shutdownNow();
  }
}
