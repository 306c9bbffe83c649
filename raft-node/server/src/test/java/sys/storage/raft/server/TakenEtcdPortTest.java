package sys.storage.raft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;
import static sys.storage.raft.server.testing.TestCluster.ok;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.fixtures.MemberLauncher;
import sys.storage.raft.client.admin.AdminClient;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.server.process.settings.NodeSettings;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.RealNode;
import sys.storage.raft.server.testing.TestCluster;

/** What a member does while another program has the port of its etcd API. */
class TakenEtcdPortTest {

  /** No other test uses this loopback address, so its port 2379 is free. */
  private static final int HOST = 237;

  @Test
  void theDefaultPortOpensOnceItIsFree(@TempDir Path root) throws Exception {
    try (var taken = new ServerSocket(NodeSettings.ETCD_PORT, 1, RealNode.address(HOST));
        RealNode node = start(root, taken)) {
      assertThat(ok(node.awaitListening().admin().status(false)).portProblem()).isPresent();
      ProcessTest.born(node);

      assertReportedUntilFree(taken, node.api(), node.admin());
      assertThat(node.output()).containsOnlyOnce("the etcd API cannot listen");
    }
  }

  @Test
  void aPortThatIsTakenBeforeTheMemberJoinsOpensOnceItIsFree(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root)) {
      cluster.addresses().serveEtcd();
      TestNode node = cluster.start("n0");
      int port = node.process().etcdPort().orElseThrow();
      try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        ok(
            node.admin()
                .bootstrap(new AdminRequest.Bootstrap(cluster.id(), 1, cluster.member("n0"))));

        assertReportedUntilFree(taken, node.api(), node.admin());
      }
    }
  }

  @Test
  void aMemberDoesNotStartIfAnotherPortThanTheDefaultIsTaken(@TempDir Path root) throws Exception {
    try (var taken = new ServerSocket(0, 1, RealNode.address(HOST));
        RealNode node = start(root, taken)) {
      assertThat(node.awaitEnd(PATIENCE)).isEqualTo(1);
      assertThat(node.output()).contains("port " + taken.getLocalPort(), "--etcd-port");
    }
  }

  private static RealNode start(Path root, ServerSocket taken) throws IOException {
    var variables = Map.of("RAFT_ETCD_PORT", Integer.toString(taken.getLocalPort()));
    return RealNode.start(HOST, root, MemberLauncher.onFreePorts(), "", variables);
  }

  private static void assertReportedUntilFree(ServerSocket taken, URI api, AdminClient admin)
      throws Exception {
    String problem = "cannot listen on port " + taken.getLocalPort();
    await().atMost(PATIENCE).until(() -> Http.get(api.resolve("/health")).body().contains(problem));
    assertThat(Http.get(api.resolve("/health/ready")).statusCode()).isEqualTo(503);
    assertThat(Http.get(api.resolve("/health/live")).statusCode()).isEqualTo(200);
    assertThat(Http.get(api.resolve("/status")).body()).contains(problem);
    assertThat(ok(admin.status(false)).portProblem().orElseThrow()).contains(problem);
    assertThat(Http.put(api.resolve("/kv/k"), "v").statusCode()).isEqualTo(200);

    taken.close();

    await().atMost(PATIENCE).until(() -> Http.get(api.resolve("/health")).statusCode() == 200);
    assertThat(ok(admin.status(false)).portProblem()).isEmpty();
    try (var etcd =
        new EtcdClient(taken.getInetAddress().getHostAddress() + ":" + taken.getLocalPort())) {
      assertThat(etcd.get("k")).hasSize(1);
    }
  }
}
