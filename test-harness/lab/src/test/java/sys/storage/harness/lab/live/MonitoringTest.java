package sys.storage.harness.lab.live;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.FreePorts;
import sys.storage.harness.testbed.laboratory.Laboratory;
import sys.storage.raft.client.Json;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.PutRequest;

/** A real Prometheus finds the members, with TLS or without, and has data for each panel. */
@Tag("prometheus")
@Live
class MonitoringTest {

  private static final Path ROOT = Path.of(System.getProperty("project.root", "../.."));
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Three members restart, and a kubelet shows them changed files up to two minutes later. */
  private static final Duration TO_TLS = Duration.ofMinutes(6);

  private static final int ETCD_PORT = 2379;
  private static final ByteString KEY = ByteString.copyFromUtf8("seen");

  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void everyPanelHasData(Laboratory laboratory, Clusters clusters, @TempDir Path home)
      throws IOException {
    TestCluster test = clusters.create("seen", 3);
    int port = FreePorts.next();
    Process prometheus = start(laboratory, home, port);
    try {
      for (String query : queries("seen")) {
        await(query)
            .atMost(LIMIT)
            .ignoreExceptionsInstanceOf(IOException.class) // It is just starting.
            .until(() -> {
              askByEachApi(test);
              return !result(port, query).isEmpty();
            });
      }
    } finally {
      prometheus.destroy();
      prometheus.onExit().join();
    }
  }

  @Test
  void aReadReplicaDoesNotRaiseTheMembersThatMayFail(
      Laboratory laboratory, Clusters clusters, @TempDir Path home) throws IOException {
    clusters.create("spare", 3).cluster().patch("{\"spec\":{\"readReplicas\":1}}");
    JsonNode panel =
        dashboard().findParents("gridPos").stream()
            .filter(it -> it.path("title").asText().equals("Members that may still fail"))
            .findFirst()
            .orElseThrow();
    String withAllFourInTouch =
        forCluster("spare", panel.findValue("expr").asText())
            + " and sum(etcd_server_has_leader{raftcluster=\"spare\"}) == 4";
    int port = FreePorts.next();
    Process prometheus = start(laboratory, home, port);
    try {
      JsonNode shown =
          await()
              .atMost(LIMIT)
              .ignoreExceptionsInstanceOf(IOException.class)
              .until(() -> result(port, withAllFourInTouch), it -> !it.isEmpty());
      assertThat(shown.at("/0/value/1").asText()).isEqualTo("1");
    } finally {
      prometheus.destroy();
      prometheus.onExit().join();
    }
  }

  @Test
  void membersWithTlsAreAskedByTheirCertificates(
      Laboratory laboratory, Clusters clusters, @TempDir Path home) throws IOException {
    TestCluster test = clusters.create("sealed", 3);
    test.cluster().patch("{\"spec\":{\"tls\":{\"selfSigned\":true,\"clientCertificates\":true}}}");
    test.awaitThat("TLS alone", TO_TLS, () -> test.reports("Encrypted", "TlsRequired"));
    int port = FreePorts.next();
    Process prometheus = start(laboratory, home, port);
    try {
      await()
          .atMost(LIMIT)
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> !result(port, "count(up{raftcluster=\"sealed\"} == 1) == 3").isEmpty());
    } finally {
      prometheus.destroy();
      prometheus.onExit().join();
    }
  }

  private static Process start(Laboratory laboratory, Path home, int port) throws IOException {
    var start =
        new ProcessBuilder(ROOT.resolve("scripts/run/monitoring").toString())
            .redirectErrorStream(true)
            .redirectOutput(home.resolve("prometheus.log").toFile());
    start.environment().put("KUBECONFIG", laboratory.home().kubeconfig().toString());
    start.environment().put("MONITORING_PORT", Integer.toString(port));
    start.environment().put("MONITORING_HOME", home.toString());
    return start.start();
  }

  /**
   * A panel of requests has something to show once there was one. Members that do not lead ask the
   * leader by a stream.
   */
  private void askByEachApi(TestCluster test) throws IOException, InterruptedException {
    for (URI member : test.apiAddresses()) {
      assertThat(put(member)).isEqualTo(200);
    }
    ManagedChannel etcd =
        NettyChannelBuilder.forAddress(test.apiAddresses().getFirst().getHost(), ETCD_PORT)
            .usePlaintext()
            .build();
    try {
      KVGrpc.newBlockingStub(etcd).put(PutRequest.newBuilder().setKey(KEY).build());
    } finally {
      etcd.shutdownNow();
    }
  }

  private int put(URI member) throws IOException, InterruptedException {
    return http.send(
            HttpRequest.newBuilder(member.resolve("/kv/seen"))
                .header("Content-Type", "application/octet-stream")
                .PUT(HttpRequest.BodyPublishers.ofString("v"))
                .build(),
            BodyHandlers.discarding())
        .statusCode();
  }

  @Test
  void everyMetricFollowsTheConventions(Clusters clusters, @TempDir Path home)
      throws IOException, InterruptedException {
    TestCluster test = clusters.create("linted", 3);
    askByEachApi(test);
    for (URI member : test.apiAddresses()) {
      Path metrics =
          home.resolve(member.getHost()); // One file would keep the end of a longer text.
      http.send(
          HttpRequest.newBuilder(member.resolve("/metrics")).build(), BodyHandlers.ofFile(metrics));
      Process lint =
          new ProcessBuilder("promtool", "check", "metrics")
              .redirectInput(metrics.toFile())
              .redirectErrorStream(true)
              .start();
      assertThat(new String(lint.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .isEmpty();
      assertThat(lint.waitFor()).isZero();
    }
  }

  private static JsonNode dashboard() throws IOException {
    return Json.MAPPER.readTree(
        ROOT.resolve("manifests/monitoring/dashboards/cluster.json").toFile());
  }

  private static String forCluster(String cluster, String query) {
    return query
        .replace("$namespace", "default")
        .replace("$raftcluster", cluster)
        .replace("$__rate_interval", "1m");
  }

  private static List<String> queries(String cluster) throws IOException {
    List<String> queries =
        dashboard().findValuesAsText("expr").stream()
            .filter(query -> !query.endsWith("== 1")) // Only while something is the case.
            .map(query -> forCluster(cluster, query))
            .toList();
    assertThat(queries).hasSizeGreaterThan(10);
    return queries;
  }

  private JsonNode result(int port, String query) throws IOException, InterruptedException {
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/api/v1/query?query=%s"
                .formatted(port, URLEncoder.encode(query, StandardCharsets.UTF_8)));
    HttpResponse<byte[]> answer =
        http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofByteArray());
    return Json.MAPPER.readTree(answer.body()).path("data").path("result");
  }
}
