package sys.storage.raft.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.TestCluster.PATIENCE;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.FreePorts;
import sys.storage.raft.client.tls.TlsFiles;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;

class MetricsPortTest {

  private final int port = FreePorts.next();
  private final URI base = URI.create("http://127.0.0.1:" + port);

  private void enable(TestCluster cluster) {
    cluster.addresses().serveEtcd();
    cluster.addresses().adjust("n0", settings -> settings.metricsPort = port);
  }

  private void awaitStatus(String path, int status) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> assertThat(Http.get(base.resolve(path)).statusCode()).as(path).isEqualTo(status));
  }

  @Test
  void thePortIsPlainWhereClientsNeedCertificates(@TempDir Path root) throws Exception {
    try (var tls = new TlsFixture(root)) {
      tls.give("n0", "required");
      Files.writeString(
          tls.directory("n0").resolve(TlsFiles.CLIENT_CERTIFICATES), TlsFiles.REQUIRED);
      enable(tls.cluster);
      tls.cluster.growWithEtcd(1);

      List.of("/livez", "/readyz", "/health").forEach(path -> awaitStatus(path, 200));
      assertThat(Http.get(base.resolve("/metrics")).body()).contains("etcd_server_has_leader");
    }
  }

  @Test
  void thePortServesNoData(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root);
        var etcd = new EtcdClient(base.getAuthority())) {
      enable(cluster);
      cluster.growWithEtcd(1);

      assertThatThrownBy(() -> etcd.get("a")).hasMessageContaining("UNIMPLEMENTED");
      assertThat(Http.postJson(base.resolve("/v3/kv/range"), "{\"key\":\"YQ==\"}").statusCode())
          .isEqualTo(404);
    }
  }

  @Test
  void aBlankMemberIsLiveButNotReady(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root)) {
      enable(cluster);
      cluster.start("n0");

      List.of("/livez", "/health?serializable=true", "/metrics")
          .forEach(path -> awaitStatus(path, 200));
      List.of("/readyz", "/health").forEach(path -> awaitStatus(path, 503));
    }
  }

  @Test
  void aMemberThatRefusesItsClientsIsNotReady(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root)) {
      enable(cluster);
      cluster.addresses().requireAuth("n0");
      cluster.growWithEtcd(1);

      awaitStatus("/readyz", 503);
    }
  }

  @Test
  void aMemberThatRestartsWithoutAQuorumIsLiveButNotReady(@TempDir Path root) throws Exception {
    try (var cluster = new TestCluster(root)) {
      enable(cluster);
      cluster.growWithEtcd(2);
      cluster.stop("n1");
      cluster.stop("n0");
      cluster.start("n0");

      awaitStatus("/livez", 200);
      awaitStatus("/readyz", 503);
    }
  }
}
