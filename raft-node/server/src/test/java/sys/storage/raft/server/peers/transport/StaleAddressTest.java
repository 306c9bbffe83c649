package sys.storage.raft.server.peers.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.TcpProxy;
import sys.storage.raft.client.Json;
import sys.storage.raft.client.admin.AdminSecrets;
import sys.storage.raft.client.admin.NodeStatus;
import sys.storage.raft.core.configuration.MemberId;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.clients.entrance.Guesses;
import sys.storage.raft.server.http.jetty.NodeHttpClient;
import sys.storage.raft.server.testing.TestCluster;

/**
 * A member's address leads to another member for a while, as when DNS still has the IP address that
 * a pod has passed on. A proxy plays that address: only new connections reach its new target.
 */
class StaleAddressTest {
  private final TestCluster cluster;
  private final TestNode other;
  private final TestNode meant;
  private final AtomicReference<URI> target = new AtomicReference<>();
  private final TcpProxy address;

  StaleAddressTest(@TempDir Path root) throws IOException {
    this.cluster = new TestCluster(root);
    this.other = cluster.start("n0");
    this.meant = cluster.start("n1");
    this.address = new TcpProxy(InetAddress.getLoopbackAddress(), Duration.ZERO, this::target);
  }

  private Optional<InetSocketAddress> target() {
    return Optional.ofNullable(target.get())
        .map(it -> new InetSocketAddress(it.getHost(), it.getPort()));
  }

  @AfterEach
  void close() throws IOException {
    address.close();
    cluster.close();
  }

  @Test
  void theNextAttemptAfterARefusalReachesTheMember() throws Exception {
    try (var connector =
        new PeerConnector(
            new PeerPorts(_ -> URI.create("ws://" + address.endpoint().getAuthority())),
            new InboundPeerAddressCache(),
            new MemberId("caller", UUID.randomUUID()),
            new CopiedMemberGuard(Optional.empty()),
            new PeerAuthenticator(() -> AdminSecrets.NONE, () -> false, Guesses.UNLIMITED, () -> 0),
            0,
            Optional.empty())) {
      connector.start();
      target.set(cluster.addresses().peer(other.id()));
      assertThatThrownBy(() -> connector.connect(cluster.id(), meant.id()))
          .hasMessageContaining("but this is " + other.id());

      target.set(cluster.addresses().peer(meant.id()));
      assertThat(connector.connect(cluster.id(), meant.id()).isOpen()).isTrue();
    }
  }

  @Test
  @Tag("slow")
  void frequentCallsReachTheMemberAfterAMinute() throws Exception {
    try (var calls = new NodeHttpClient(Optional.empty())) {
      target.set(cluster.addresses().admin(other.id()));
      assertThat(whoAnswers(calls)).isEqualTo("n0");

      target.set(cluster.addresses().admin(meant.id()));
      await().atMost(Duration.ofSeconds(90)).until(() -> whoAnswers(calls).equals("n1"));
    }
  }

  private String whoAnswers(NodeHttpClient calls) throws IOException, InterruptedException {
    URI status = address.endpoint().resolve("/admin/status");
    try (InputStream body = calls.get(status, Map.of(), TestCluster.PATIENCE).body()) {
      return Json.read(body.readAllBytes(), NodeStatus.class).member().name();
    }
  }
}
