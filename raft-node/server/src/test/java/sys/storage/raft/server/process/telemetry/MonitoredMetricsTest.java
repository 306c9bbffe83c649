package sys.storage.raft.server.process.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;
import sys.storage.raft.tls.TlsClusterTest;

/** Each metric that alerts and dashboards ask for is one that a leader with certificates has. */
class MonitoredMetricsTest {

  private static final Path MONITORING =
      Path.of(System.getProperty("project.root", "../.."), "manifests/monitoring");
  private static final Pattern METRIC = Pattern.compile("\\b(raft|grpc_server)_[a-z_]+");

  private static final ByteString KEY = ByteString.copyFromUtf8("k");

  @Test
  void aLeaderHasEachOfThem(@TempDir Path directory) throws Exception {
    Set<String> asked = new TreeSet<>();
    asked.addAll(metrics("rules.yaml"));
    asked.addAll(metrics("dashboards/cluster.json"));
    assertThat(asked).hasSizeGreaterThan(20);
    try (var tls = new TlsFixture(directory)) {
      tls.give("n0", "required");
      tls.give("n1", "required");
      tls.cluster.growWithEtcd(2);
      TestNode leader = tls.cluster.leader();
      tls.put(leader.api().resolve("/kv/k"), "v");
      try (var etcd = new EtcdClient(leader.etcd(), TlsClusterTest.trusting(tls))) {
        etcd.keys.put(PutRequest.newBuilder().setKey(KEY).build());
      }
      await()
          .atMost(TestCluster.PATIENCE)
          .untilAsserted(() ->
              assertThat(names(tls.get(leader.api().resolve("/metrics")).body()))
                  .containsAll(asked));
    }
  }

  private static Set<String> metrics(String file) throws IOException {
    return names(Files.readString(MONITORING.resolve(file)));
  }

  private static Set<String> names(String text) {
    Set<String> names = new TreeSet<>();
    METRIC.matcher(text).results().map(MatchResult::group).forEach(names::add);
    return names;
  }
}
