package sys.storage.raft.server.process.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** The values of metrics that dashboards for etcd use. */
class EtcdMetricsTest extends SharedCluster {

  private double value(String series) throws Exception {
    return Http.get(cluster().leader().api().resolve("/metrics"))
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no series " + series));
  }

  @Test
  void putsAndSentBytesAreCounted() throws Exception {
    try (var client = new EtcdClient(cluster().leader().etcd())) {
      client.put("a", "v".repeat(10_000));
      Http.put(cluster().leader().api().resolve("/kv/b"), "v");
      client.get("a");
    }
    assertThat(value("etcd_mvcc_put_total")).isEqualTo(2);
    assertThat(value("etcd_network_client_grpc_sent_bytes_total")).isBetween(10_000.0, 11_000.0);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theProcessIsDescribed() throws Exception {
    assertThat(value("process_open_fds")).isBetween(10.0, value("process_max_fds"));
    assertThat(System.currentTimeMillis() / 1e3 - value("process_start_time_seconds"))
        .isBetween(0.0, 86_400.0);
    assertThat(value("etcd_server_version{server_version=\"3.7.0\"}")).isEqualTo(1);
  }

  @Test
  void failuresToSendNameTheMemberThatIsDown() throws Exception {
    String name = cluster().follower().id().name();
    String series = "etcd_network_peer_sent_failures_total{To=\"%s\"}".formatted(name);
    double before = value(series);
    cluster().stop(name);
    await().atMost(TestCluster.PATIENCE).until(() -> value(series) > before);
  }
}
