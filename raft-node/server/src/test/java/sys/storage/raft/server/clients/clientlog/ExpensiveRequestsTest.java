package sys.storage.raft.server.clients.clientlog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;
import static sys.storage.raft.server.testing.EtcdClient.bytes;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.raft.client.Consistency;
import sys.storage.raft.client.Login;
import sys.storage.raft.client.stream.StreamClient;
import sys.storage.raft.client.stream.StreamRequest;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.etcd.api.RangeRequest;
import sys.storage.raft.etcd.api.RequestOp;
import sys.storage.raft.etcd.api.TxnRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.TestCluster;

/** Each API of a running member names the client, the user and the keys of an expensive request. */
class ExpensiveRequestsTest {

  private static final String PASSWORD = "secret-password";
  private static final String VALUE = "secret..".repeat(1 << 17);
  private static final String[] LOGIN = {"Authorization", "Basic " + base64("root:" + PASSWORD)};
  private static final String LARGE_REQUEST = "request_bytes=\\d{7} response_bytes=\\d{1,3} .*";
  private static final String LARGE_RESPONSE = "request_bytes=\\d{1,2} response_bytes=\\d{7} .*";

  private final TestCluster cluster;
  private final TestNode member;
  private final LogWatch log;
  private final String token;

  /** Each test has its own member, because the tests would otherwise share one rate limit. */
  ExpensiveRequestsTest(@TempDir Path directory) throws Exception {
    cluster = TestCluster.withEtcd(directory, 1);
    member = cluster.leader();
    log = new LogWatch();
    String root = "{\"name\":\"root\",\"password\":\"%s\"}".formatted(PASSWORD);
    post(member, "auth/user/add", root);
    post(member, "auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
    post(member, "auth/enable", "{}");
    token =
        new ObjectMapper().readTree(post(member, "auth/authenticate", root)).path("token").asText();
  }

  @AfterEach
  void stop() throws IOException {
    log.close();
    cluster.close();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private static String post(TestNode member, String path, String json, String... headers)
      throws Exception {
    HttpResponse<String> answer =
        Http.postJson(URI.create("http://" + member.etcd() + "/v3/" + path), json, headers);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body();
  }

  private void awaitLine(String kind, String request, String cost) {
    String form =
        "%s request: client=127[.\\d]+:\\d+ user=\"root\" request=%s %s"
            .formatted(kind, Pattern.quote(request), cost);
    await()
        .atMost(TestCluster.PATIENCE)
        .untilAsserted(() -> assertThat(log.messages()).anyMatch(line -> line.matches(form)));
    assertThat(String.join("\n", log.messages())).doesNotContain("secret..", PASSWORD, token);
  }

  @Test
  void largeCallsOfTheEtcdApiAreLogged() throws Exception {
    var headers = new Metadata();
    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    try (var client = new EtcdClient(member.etcd())) {
      var keys = client.keys.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
      var put = PutRequest.newBuilder().setKey(bytes("a/\n")).setValue(bytes(VALUE));
      keys.txn(
          TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put)).build());
      awaitLine("large", "\"etcdserverpb.KV/Txn\" keys=\"a/\\n\" result=OK", LARGE_REQUEST);

      RangeRequest range =
          RangeRequest.newBuilder().setKey(bytes("a/")).setRangeEnd(bytes("a0")).build();
      keys.range(range);
      awaitLine("large", "\"etcdserverpb.KV/Range\" keys=\"a/\"..\"a0\" result=OK", LARGE_RESPONSE);
      keys.rangeStream(range).forEachRemaining(_ -> {});
      awaitLine(
          "large", "\"etcdserverpb.KV/RangeStream\" keys=\"a/\"..\"a0\" result=OK", LARGE_RESPONSE);
    }
    post(
        member,
        "kv/put",
        "{\"key\":\"Yg==\",\"value\":\"%s\"}".formatted(base64(VALUE)),
        "Authorization",
        token);
    awaitLine("large", "\"etcdserverpb.KV/Put\" keys=\"b\" result=OK", LARGE_REQUEST);
  }

  @Test
  void largeRequestsOnTheHttpPortAreLogged() throws Exception {
    Http.put(member.api().resolve("/kv/a/1"), VALUE, LOGIN);
    awaitLine("large", "\"PUT /kv/a/1\" result=200", LARGE_REQUEST);
    Http.get(member.api().resolve("/kv?prefix=a/&consistency=local"), LOGIN);
    awaitLine("large", "\"GET /kv?prefix=a/\" result=200", LARGE_RESPONSE);
    Http.postJson(
        member.api().resolve("/kv"),
        "{\"operations\":[{\"action\":\"put\",\"key\":\"b\",\"value\":\"%s\"}]}".formatted(VALUE),
        LOGIN);
    awaitLine("large", "\"POST /kv\" keys=\"b\" result=200", LARGE_REQUEST);
    try (StreamClient stream =
        StreamClient.connect(
            TestNode.HTTP,
            member.api(),
            Optional.of(new Login("root", PASSWORD)),
            TestCluster.PATIENCE)) {
      stream.ask(
          id -> new StreamRequest.Get(id, Consistency.LOCAL, new byte[] {'b'}),
          TestCluster.PATIENCE);
    }
    awaitLine("large", "\"GET /stream\" keys=\"b\" result=OK", LARGE_RESPONSE);
  }
}
