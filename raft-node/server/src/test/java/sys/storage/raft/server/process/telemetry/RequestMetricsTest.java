package sys.storage.raft.server.process.telemetry;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LeaseGrantRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.WatchCreateRequest;
import sys.storage.raft.etcd.api.WatchGrpc;
import sys.storage.raft.etcd.api.WatchRequest;
import sys.storage.raft.etcd.api.WatchResponse;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** What {@code /metrics} tells of the requests of each API. */
class RequestMetricsTest extends SharedCluster {

  private static final byte[] KEY = "k".getBytes(US_ASCII);

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.withEtcd(directory, 1);
  }

  private TestNode node() {
    return cluster().leader();
  }

  private List<String> metrics() throws IOException, InterruptedException {
    return Http.get(node().api().resolve("/metrics")).body().lines().toList();
  }

  private void awaitMetrics(String... lines) {
    await().atMost(TestCluster.PATIENCE).untilAsserted(() -> assertThat(metrics()).contains(lines));
  }

  @Test
  void requestsOfAStreamAreCountedByMethodAndCode() throws Exception {
    try (StreamClient client =
        StreamClient.connect(TestNode.HTTP, node().api(), TestCluster.PATIENCE)) {
      client.ask(
          id -> new StreamRequest.Put(id, new UUID(0, 0), 0, KEY, KEY), TestCluster.PATIENCE);
      client.ask(
          id -> new StreamRequest.Get(id, Consistency.LOCAL, new byte[] {'n'}),
          TestCluster.PATIENCE);
      awaitMetrics(
          "raft_stream_connections 1.0",
          "raft_stream_requests_total{code=\"ok\",method=\"put\"} 1.0",
          "raft_stream_requests_total{code=\"not_found\",method=\"get\"} 1.0",
          "raft_stream_requests_total{code=\"overloaded\",method=\"put\"} 0.0",
          "raft_stream_request_duration_seconds_bucket{method=\"put\",le=\"+Inf\"} 1");
    }
    awaitMetrics("raft_stream_connections 0.0");
  }

  @Test
  void callsOfTheEtcdApiAreCountedByTheNamesOfEtcd() throws Exception {
    try (var client = new EtcdClient(node().etcd())) {
      client.keys.put(PutRequest.newBuilder().setKey(ByteString.copyFrom(KEY)).build());
      assertThatThrownBy(() -> client.keys.range(RangeRequest.getDefaultInstance()))
          .isInstanceOf(StatusRuntimeException.class);
      client.leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build());
      String method = "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"";
      awaitMetrics(
          "grpc_server_started_total{grpc_method=\"Put\"," + method + "} 1.0",
          "grpc_server_handled_total{grpc_code=\"OK\",grpc_method=\"Put\"," + method + "} 1.0",
          "grpc_server_handled_total{grpc_code=\"InvalidArgument\",grpc_method=\"Range\","
              + method
              + "} 1.0",
          "grpc_server_handling_seconds_bucket{grpc_method=\"Put\"," + method + ",le=\"+Inf\"} 1",
          "raft_leases 1.0");
    }
  }

  @Test
  void watchesAreCountedWhileTheyAreOpen() throws Exception {
    HttpResponse<InputStream> changes =
        TestNode.HTTP.send(
            HttpRequest.newBuilder(node().api().resolve("/watch")).build(),
            HttpResponse.BodyHandlers.ofInputStream());
    try (var client = new EtcdClient(node().etcd())) {
      StreamObserver<WatchRequest> requests =
          WatchGrpc.newStub(client.channel()).withWaitForReady().watch(new Ignoring());
      for (int i = 0; i < 2; i++) {
        requests.onNext(
            WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(KEY)))
                .build());
      }
      awaitMetrics("raft_watches{api=\"http\"} 1.0", "raft_watches{api=\"etcd\"} 2.0");
    }
    changes.body().close();
    await()
        .atMost(TestCluster.PATIENCE)
        .untilAsserted(() -> {
          // The node sees that a client has gone when there is something to send.
          assertThat(Http.put(node().api().resolve("/kv/k"), "v").statusCode()).isEqualTo(200);
          assertThat(metrics())
              .contains("raft_watches{api=\"http\"} 0.0", "raft_watches{api=\"etcd\"} 0.0");
        });
  }

  /** Each label value takes memory as long as the node runs. */
  @Test
  void clientsCannotInventLabels() throws Exception {
    assertThat(Http.send(node().api().resolve("/kv/k"), "MADEUP", "").statusCode()).isEqualTo(405);
    MethodDescriptor<RangeRequest, ?> madeUp =
        KVGrpc.getRangeMethod().toBuilder().setFullMethodName("etcdserverpb.KV/MadeUp").build();
    try (var client = new EtcdClient(node().etcd())) {
      assertThatThrownBy(() ->
              ClientCalls.blockingUnaryCall(
                  client.channel(), madeUp, CallOptions.DEFAULT, RangeRequest.getDefaultInstance()))
          .hasMessageContaining("UNIMPLEMENTED");
    }
    awaitMetrics("raft_http_requests_seconds_count{method=\"other\",outcome=\"4xx\"} 1");
    assertThat(metrics()).noneMatch(line -> line.toLowerCase(Locale.ROOT).contains("madeup"));
  }

  private static final class Ignoring implements StreamObserver<WatchResponse> {
    @Override
    public void onNext(WatchResponse response) {}

    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onCompleted() {}
  }
}
