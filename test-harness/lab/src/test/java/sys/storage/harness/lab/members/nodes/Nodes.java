package sys.storage.harness.lab.members.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import sys.storage.harness.testbed.cluster.ClientAccess;
import sys.storage.harness.testbed.laboratory.ClusterFormation;
import sys.storage.harness.testbed.laboratory.LabHome;
import sys.storage.harness.testbed.laboratory.LocalMembers;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;
import sys.storage.raft.client.Answer;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminApi;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.client.tls.TlsMode;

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

  private final SSLContext tls;
  private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();

  private Nodes(SSLContext tls) {
    this.tls = tls;
  }

  /** Starts them and makes them a cluster, by the steps that an operator takes. The first leads. */
  public static Nodes start(Path root, Setup setup) throws IOException, GeneralSecurityException {
    Optional<LoopbackCertificate> certificate =
        setup.tls()
            ? Optional.of(LoopbackCertificate.write(root.resolve("tls"), TlsMode.REQUIRED))
            : Optional.empty();
    var command = new ArrayList<>(setup.flags());
    command.addFirst(Path.of(System.getProperty("project.root"), "bin", "raft-node").toString());
    // Without a secret, the admin API would ask for root's password once a test enables logins.
    var secrets = new AdminSecrets(List.of(UUID.randomUUID().toString()));
    command.add(
        "--admin-secrets="
            + Files.write(
                Files.createDirectories(root).resolve("admin-secrets"), secrets.values()));
    var members = new LocalMembers(command, new LabHome(root), certificate);
    var cluster =
        new Nodes(certificate.map(LoopbackCertificate::trust).orElse(SSLContext.getDefault()));
    // No member may outlive a test run that is interrupted.
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    try {
      for (int number : IntStream.rangeClosed(1, VOTERS + setup.replicas()).toArray()) {
        Map<String, String> environment =
            Map.of(
                "RAFT_READ_REPLICA",
                Boolean.toString(number > VOTERS),
                "RAFT_JAVA_HOME",
                System.getProperty("java.home"));
        cluster.nodes.add(new NodeProcess(() -> members.launch(number, environment, secrets)));
      }
      cluster.form();
      return cluster;
    } catch (RuntimeException | AssertionError failure) {
      cluster.close();
      throw failure;
    }
  }

  private void form() {
    List<Member> members = nodes.stream().map(node -> awaitStatus(node).member()).toList();
    AdminApi founder = nodes.getFirst().admin();
    ClusterFormation.form(
        CLUSTER, nodes.stream().limit(VOTERS).map(NodeProcess::admin).toList(), LIMIT);
    if (members.size() > VOTERS) {
      ClusterFormation.addLearners(
          CLUSTER, founder, members.subList(VOTERS, members.size()), LIMIT);
    }
  }

  public NodeStatus awaitStatus(NodeProcess node) {
    return await("an answer of " + node)
        .atMost(LIMIT)
        .until(() -> status(node), Optional::isPresent)
        .orElseThrow();
  }

  /** Empty if the node does not answer. */
  public Optional<NodeStatus> status(NodeProcess node) {
    return node.admin().status(false) instanceof Answer.Ok<NodeStatus>(NodeStatus status)
        ? Optional.of(status)
        : Optional.empty();
  }

  /** Trusts the nodes, if they use TLS. */
  public ClientAccess access() {
    return new ClientAccess(tls, Optional.empty());
  }

  public SSLContext tls() {
    return tls;
  }

  /** The voters, then the replicas. */
  public List<NodeProcess> all() {
    return nodes;
  }

  public List<URI> apiAddresses() {
    return nodes.stream().map(NodeProcess::api).toList();
  }

  /** SIGKILL, as much at once as one thread can. */
  public void kill(List<Integer> victims) {
    victims.forEach(victim -> nodes.get(victim).process().handle().destroyForcibly());
    victims.forEach(victim -> nodes.get(victim).process().handle().onExit().join());
  }

  public void restart(List<Integer> victims) {
    victims.forEach(victim -> nodes.get(victim).restart());
  }

  /** Returns true as soon as a node has ended, or false after that time. */
  public boolean anyEndsWithin(Duration time) {
    return CompletableFuture.anyOf(
            nodes.stream()
                .map(it -> it.process().handle().onExit())
                .toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> true)
        .completeOnTimeout(false, Math.max(1, time.toMillis()), TimeUnit.MILLISECONDS)
        .join();
  }

  /** A node that refuses to start, or stops by itself, has lost something. */
  public void assertAllRun() throws IOException {
    for (NodeProcess node : nodes) {
      assertThat(node.process().alive())
          .as("%s ended by itself: %s", node, Files.readString(node.process().log()))
          .isTrue();
    }
  }

  /** The JVM ends when its heap is full, but a lack of direct memory shows only in the log. */
  public void assertNoneRanOutOfMemory() throws IOException {
    for (NodeProcess node : nodes) {
      assertThat(
              Files.readAllLines(node.process().log()).stream()
                  .filter(line -> line.matches(".*OutOf(Direct)?MemoryError.*"))
                  .limit(3))
          .as("the log of %s", node)
          .isEmpty();
    }
  }

  /** Returns when the processes are gone, so that their directories can be removed. */
  @Override
  public void close() {
    kill(IntStream.range(0, nodes.size()).boxed().toList());
  }
}
