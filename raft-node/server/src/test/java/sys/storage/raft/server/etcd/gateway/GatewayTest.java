package sys.storage.raft.server.etcd.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static sys.storage.harness.patience.Eventually.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.api.AnnotationsProto;
import com.google.common.base.Splitter;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.client.Member;
import sys.storage.raft.client.admin.AdminRequest;
import sys.storage.raft.etcd.api.ElectionProto;
import sys.storage.raft.etcd.api.KVGrpc;
import sys.storage.raft.etcd.api.LockProto;
import sys.storage.raft.etcd.api.RpcProto;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.etcd.rpc.TooManyRequests;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;
import sys.storage.raft.server.testing.TlsFixture;
import sys.storage.raft.tls.TlsClusterTest;

/**
 * The port of the etcd API for clients without gRPC, as {@code curl} speaks to it. That it says the
 * same as a real etcd, {@link GatewayComparisonTest} shows.
 */
@Tag("long")
class GatewayTest extends SharedCluster {

  private TestNode follower() {
    return cluster().follower();
  }

  private static URI uri(TestNode node, String path) {
    return URI.create("http://" + node.etcd() + path);
  }

  private HttpResponse<String> post(String path, String json)
      throws IOException, InterruptedException {
    return Http.send(uri(follower(), path), "POST", json);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void aKeyIsWrittenAndReadAsJson() throws Exception {
    HttpResponse<String> put = post("/v3/kv/put", "{\"key\":\"anNvbg==\",\"value\":\"MQ==\"}");
    assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
    assertThat(put.headers().firstValue("Content-Type")).contains("application/json");
    assertThat(post("/v3/kv/range", "{\"key\":\"anNvbg==\"}").body())
        .matches(
            "\\{\"header\":\\{\"cluster_id\":\"\\d+\",\"member_id\":\"\\d+\",\"revision\":\"\\d+\",\"raft_term\":\"\\d+\"},"
                + "\"kvs\":\\[\\{\"key\":\"anNvbg==\",\"create_revision\":\"\\d+\",\"mod_revision\":\"\\d+\",\"version\":\"1\",\"value\":\"MQ==\"}],\"count\":\"1\"}");
  }

  @Test
  void aPageOfAPastRevisionCountsTheKeysOfThatRevision() throws Exception {
    for (int batch = 0; batch < 12; batch++) {
      var puts = new ArrayList<String>();
      for (int i = 0; i < 100; i++) {
        puts.add("{\"request_put\":{\"key\":\"%s\"}}".formatted(base64("page/" + i + "-" + batch)));
      }
      assertThat(post("/v3/kv/txn", "{\"success\":%s}".formatted(puts)).statusCode())
          .isEqualTo(200);
    }
    String range =
        "\"key\":\"%s\",\"range_end\":\"%s\"".formatted(base64("page/"), base64("page0"));
    String deleted = post("/v3/kv/deleterange", "{%s}".formatted(range)).body();
    long deletion = new ObjectMapper().readTree(deleted).at("/header/revision").asLong();

    assertThat(
            post("/v3/kv/range", "{%s,\"limit\":3,\"revision\":%d}".formatted(range, deletion - 2))
                .body())
        .endsWith("\"more\":true,\"count\":\"1100\"}");
  }

  @Test
  void aRequestWithAMalformedChunkIsNotExecuted() throws Exception {
    String key = "{\"key\":\"%s\"}".formatted(base64("torn"));
    String request =
        "POST /v3/kv/put HTTP/1.1\r\nHost: member\r\nConnection: close\r\n"
            + "Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\nzz\r\n".formatted(key.length(), key);
    URI address = uri(follower(), "");
    try (var socket = new Socket(address.getHost(), address.getPort())) {
      socket.setSoTimeout((int) Patience.stretched(TestCluster.PATIENCE).toMillis());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(post("/v3/kv/range", key).body()).contains("header").doesNotContain("kvs");
  }

  /** {@code etcd3gw} parses each chunk as one JSON document. */
  @Test
  void eachMessageOfAStreamIsOneChunk() throws Exception {
    String key = base64("chunked");
    String watch = "{\"create_request\":{\"key\":\"%s\"}}".formatted(key);
    String request =
        "POST /v3/watch HTTP/1.1\r\nHost: member\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(watch.length(), watch);
    URI address = uri(follower(), "");
    try (var socket = new Socket(address.getHost(), address.getPort())) {
      socket.setSoTimeout((int) Patience.stretched(TestCluster.PATIENCE).toMillis());
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      InputStream in = new BufferedInputStream(socket.getInputStream());
      skipHead(in);
      assertThat(chunk(in).at("/result/created").asBoolean()).isTrue();

      var random = new Random(1);
      List<String> written = new ArrayList<>();
      for (int put = 0; put < 60; put++) {
        written.add(base64("v".repeat(1 + random.nextInt(1 << (put % 20)))));
        post("/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, written.getLast()));
      }
      List<String> seen = new ArrayList<>();
      while (seen.size() < written.size()) {
        chunk(in).at("/result/events").forEach(event -> seen.add(event.at("/kv/value").asText()));
      }
      assertThat(seen).isEqualTo(written);
    }
  }

  @Test
  void aStreamIsAnsweredWhileItsBodyIsOpen() throws Exception {
    URI address = uri(follower(), "");
    try (var socket = new Socket(address.getHost(), address.getPort())) {
      socket.setSoTimeout((int) Patience.stretched(TestCluster.PATIENCE).toMillis());
      var out = new PrintStream(socket.getOutputStream(), true, StandardCharsets.US_ASCII);
      InputStream in = new BufferedInputStream(socket.getInputStream());
      for (int call = 0; call < 2; call++) {
        out.print("POST /v3/lease/keepalive HTTP/1.1\r\nHost: member\r\n");
        out.print("Transfer-Encoding: chunked\r\n\r\n8\r\n{\"ID\":1}\r\n");
        skipHead(in);
        assertThat(chunk(in).at("/result/ID").asText()).isEqualTo("1");
        out.print("8\r\n{\"ID\":2}\r\n0\r\n\r\n");
        assertThat(chunk(in).at("/result/ID").asText()).isEqualTo("2");
        assertThat(List.of(line(in), line(in))).containsExactly("0", "");
      }
    }
  }

  @Test
  void base64MayHaveLineBreaks() throws Exception {
    for (int bytes = 120; bytes < 123; bytes++) {
      for (String lineEnd : List.of("\\n", "\\r\\n")) {
        String value = base64("v".repeat(bytes));
        String lines = String.join(lineEnd, Splitter.fixedLength(76).split(value)) + lineEnd;
        HttpResponse<String> put =
            post("/v3/kv/put", "{\"key\":\"NzY=\",\"value\":\"%s\"}".formatted(lines));
        assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
        assertThat(post("/v3/kv/range", "{\"key\":\"NzY=\"}").body()).contains('"' + value + '"');
      }
    }
  }

  @Test
  void theReasonForTooManyRequestsHasItsOwnField() {
    assertThat(JsonErrors.single(TooManyRequests.because("no room")))
        .isEqualTo(
            "{\"code\":8,\"message\":\"etcdserver: too many requests\",\"reason\":\"no room\"}");
  }

  private static void skipHead(InputStream in) throws IOException {
    String header = line(in);
    while (!header.isEmpty()) {
      header = line(in);
    }
  }

  private static JsonNode chunk(InputStream in) throws IOException {
    var text = new String(in.readNBytes(Integer.parseInt(line(in), 16)), StandardCharsets.UTF_8);
    assertThat(line(in)).isEmpty();
    assertThat(text.indexOf('\n')).as("the end of the first line").isEqualTo(text.length() - 1);
    return new ObjectMapper().readTree(text);
  }

  private static String line(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      assertThat(next).isNotNegative();
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Test
  void aFailureHasTheCodesOfGrpcAndOfHttp() throws Exception {
    HttpResponse<String> answer = post("/v3/lease/revoke", "{\"ID\":\"123\"}");
    assertThat(answer.statusCode()).isEqualTo(404);
    assertThat(answer.body())
        .isEqualTo("{\"code\":5,\"message\":\"etcdserver: requested lease not found\"}");
  }

  @Test
  void twoFieldsOfOneOneofAreRefused() throws Exception {
    HttpResponse<String> answer =
        post("/v3/kv/txn", "{\"compare\":[{\"key\":\"YQ==\",\"version\":1,\"mod_revision\":1}]}");

    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains("oneof etcdserverpb.Compare.target_union is already set");
  }

  private HttpResponse<String> postWith(String header, String value, String path, String json)
      throws IOException, InterruptedException {
    return TestNode.HTTP.send(
        HttpRequest.newBuilder(uri(follower(), path))
            .header(header, value)
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .timeout(Patience.stretched(TestCluster.PATIENCE))
            .build(),
        BodyHandlers.ofString());
  }

  @Test
  void aWaitForALockEndsAtTheTimeoutOfItsHeader() throws Exception {
    String lock = "{\"name\":\"%s\"}".formatted(base64("held"));
    assertThat(post("/v3/lock/lock", lock).statusCode()).isEqualTo(200);

    assertThat(postWith("Grpc-Timeout", "100m", "/v3/lock/lock", lock).statusCode()).isEqualTo(504);
  }

  @Test
  void aLongHeaderIsAnsweredAndATooLongOneIsRefusedWithTheLimit() throws Exception {
    String range = "{\"key\":\"YQ==\"}";

    assertThat(postWith("X-Long", "x".repeat(12_000), "/v3/kv/range", range).statusCode())
        .isEqualTo(200);
    HttpResponse<String> refused = postWith("X-Long", "x".repeat(30_000), "/v3/kv/range", range);
    assertThat(refused.statusCode()).isEqualTo(431);
    assertThat(refused.body()).contains("at most 28672 bytes");
  }

  @Test
  void toolsForEtcdFindTheQuotaAndTheLeader() throws Exception {
    assertThat(post("/v3/maintenance/status", "{}").body())
        .contains("\"dbSizeQuota\":\"926941184\"");
    assertThat(Http.get(uri(follower(), "/metrics")).body().lines())
        .contains(
            "etcd_server_has_leader 1.0",
            "etcd_server_is_leader 0.0",
            "etcd_server_quota_backend_bytes 9.26941184E8")
        .anyMatch(line -> line.startsWith("etcd_mvcc_db_total_size_in_bytes "))
        .anyMatch(line -> line.startsWith("etcd_server_leader_changes_seen_total "));
  }

  @Test
  void aLongAnswerComesWhole() throws Exception {
    String value = "v".repeat(10_000);
    for (int i = 0; i < 100; i++) {
      cluster().etcd(follower()).put("long/" + i, value);
    }
    String all =
        "{\"key\":\"%s\",\"range_end\":\"%s\"}".formatted(base64("long/"), base64("long0"));
    assertThat(post("/v3/kv/range", all).body())
        .hasSizeGreaterThan(100 * value.length())
        .endsWith("\"count\":\"100\"}");
  }

  @Test
  void aRequestThatIsTooLargeIsRefusedWhenItHasCome() throws Exception {
    HttpResponse<String> answer =
        post("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"%s\"}".formatted("A".repeat(4 << 20)));
    assertThat(answer.statusCode()).isEqualTo(429);
    assertThat(answer.body()).contains("\"code\":8", "larger than max");
  }

  @Test
  void probesAndProgramsLearnHowTheMemberIs() throws Exception {
    for (String path : List.of("/livez", "/readyz", "/readyz/linearizable_read")) {
      HttpResponse<String> answer = Http.get(uri(follower(), path));
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      assertThat(answer.body()).isEqualTo("ok\n");
    }
    assertThat(Http.get(uri(follower(), "/health")).body())
        .isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
    assertThat(Http.get(uri(follower(), "/version")).body()).startsWith("{\"etcdserver\":\"3.");
    assertThat(Http.get(uri(follower(), "/metrics")).body()).contains("raft_append_entries_total");
    assertThat(Http.get(uri(follower(), "/nothing")).statusCode()).isEqualTo(404);
  }

  /** A call without a path would be missing for all clients of the gateway. */
  @Test
  void eachCallOfTheProtocolHasAPath() {
    assertThat(
            Stream.of(
                    RpcProto.getDescriptor(),
                    LockProto.getDescriptor(),
                    ElectionProto.getDescriptor())
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream()))
        .hasSizeGreaterThan(40)
        .allSatisfy(GatewayTest::checkPath);
  }

  private static void checkPath(MethodDescriptor call) {
    assertThat(call.getOptions().getExtension(AnnotationsProto.http).getPost())
        .as(call.getFullName())
        .startsWith("/v3/");
  }

  /** A request of gRPC that is no message. */
  @Test
  void bytesThatAreNoRequestAreRefusedInSilence() {
    Marshaller<byte[]> raw =
        new Marshaller<>() {
          @Override
          public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
          }

          @Override
          public byte[] parse(InputStream bytes) {
            throw new UnsupportedOperationException();
          }
        };
    var method = KVGrpc.getTxnMethod();
    var broken = method.toBuilder(raw, method.getResponseMarshaller()).build();
    try (var log = new LogWatch()) {
      assertThatThrownBy(() ->
              ClientCalls.blockingUnaryCall(
                  cluster().etcd(follower()).channel(),
                  broken,
                  CallOptions.DEFAULT,
                  new byte[] {-1, -1, -1}))
          .isInstanceOfSatisfying(
              StatusRuntimeException.class,
              refused -> {
                assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.INTERNAL);
                assertThat(refused.getStatus().getDescription())
                    .startsWith("grpc: error unmarshalling request");
              });
      log.assertQuiet();
    }
  }

  /** Clients that ask their endpoints in turn pass by one that does not listen. */
  @Test
  void aNodeListensAsLongAsItIsAMember(@TempDir Path directory) throws Exception {
    try (var cluster = new TestCluster(directory)) {
      cluster.addresses().serveEtcd();
      TestNode first = cluster.start("n0");
      TestNode second = cluster.start("n1");
      assertThatThrownBy(() -> connect(first)).isInstanceOf(ConnectException.class);
      TestCluster.ok(
          first
              .admin()
              .bootstrap(new AdminRequest.Bootstrap(TestCluster.ID, 1, cluster.member("n0"))));
      cluster.addLearner("n1");
      List<Member> both = List.of(cluster.member("n0"), cluster.member("n1"));
      cluster.reconfigure(both, List.of());
      for (TestNode node : List.of(first, second)) {
        await().atMost(TestCluster.PATIENCE).ignoreExceptions().until(() -> connect(node));
      }
      TestNode leader = cluster.leader();
      TestNode other = leader == first ? second : first;
      cluster.reconfigure(List.of(Member.of(leader.id())), List.of(Member.of(other.id())));
      await()
          .atMost(TestCluster.PATIENCE)
          .untilAsserted(
              () -> assertThatThrownBy(() -> connect(other)).isInstanceOf(ConnectException.class));
      assertThat(connect(leader)).isTrue();
    }
  }

  private static boolean connect(TestNode node) throws IOException {
    URI address = uri(node, "");
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.getHost(), address.getPort()));
      return true;
    }
  }

  /** By TLS, clients choose HTTP/2 where a server has it, whether they speak gRPC or not. */
  @Test
  void gatewayAndGrpcShareAPortWithTls(@TempDir Path root) throws Exception {
    try (var tls = new TlsFixture(root)) {
      tls.give("n0", "required");
      tls.cluster.growWithEtcd(1);
      TestNode node = tls.cluster.node("n0");
      try (var etcd = new EtcdClient(node.etcd(), TlsClusterTest.trusting(tls))) {
        etcd.put("by", "gRPC");
      }
      for (HttpClient.Version version : HttpClient.Version.values()) {
        HttpClient client = HttpClient.newBuilder().version(version).sslContext(tls.trust).build();
        HttpRequest range =
            HttpRequest.newBuilder(URI.create("https://" + node.etcd() + "/v3/kv/range"))
                .POST(
                    HttpRequest.BodyPublishers.ofString("{\"key\":\"%s\"}".formatted(base64("by"))))
                .timeout(Patience.stretched(TestCluster.PATIENCE))
                .build();
        HttpResponse<String> answer = client.send(range, BodyHandlers.ofString());
        assertThat(answer.version()).isEqualTo(version);
        assertThat(answer.body()).contains("\"value\":\"%s\"".formatted(base64("gRPC")));
      }
    }
  }
}
