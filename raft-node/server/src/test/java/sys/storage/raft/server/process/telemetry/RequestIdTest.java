package sys.storage.raft.server.process.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static sys.storage.harness.patience.Eventually.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import sys.storage.raft.engine.store.Store;
import sys.storage.raft.etcd.api.PutRequest;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.http.RequestId;
import sys.storage.raft.server.http.RequestLog;
import sys.storage.raft.server.testing.EtcdClient;
import sys.storage.raft.server.testing.Http;
import sys.storage.raft.server.testing.LogWatch;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/** A request has one name: with the client, and in the logs of all members that it passes. */
class RequestIdTest extends SharedCluster {

  private static final Logger LOG = (Logger) LoggerFactory.getLogger(RequestLog.class);

  @BeforeAll
  void prepare() {
    Store store = follower().process().store();
    await("the connection to the leader")
        .atMost(TestCluster.PATIENCE)
        .until(() -> store.route().isOpen());
  }

  @AfterEach
  void logAsBefore() {
    LOG.setLevel(null);
  }

  private TestNode follower() {
    return cluster().follower();
  }

  private HttpResponse<String> putAtFollower(String... headers) throws Exception {
    HttpResponse<String> answer = Http.put(follower().api().resolve("/kv/k"), "v", headers);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer;
  }

  private static String idIn(HttpResponse<String> answer) {
    return answer.headers().firstValue(RequestId.HEADER).orElseThrow();
  }

  private static void awaitTwoLines(LogWatch log, String beginning) {
    String request = beginning.substring(0, beginning.indexOf(':'));
    await()
        .atMost(TestCluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(log.messages())
                .anyMatch(message -> message.startsWith(beginning))
                .contains(request + ": forwarded by another member"));
  }

  @Test
  void bothMembersCallItAsTheClientDoes() throws Exception {
    LOG.setLevel(Level.DEBUG);
    try (var log = new LogWatch()) {
      assertThat(idIn(putAtFollower(RequestId.HEADER, "order-17"))).isEqualTo("order-17");
      awaitTwoLines(log, "request order-17: PUT /kv/k answered 200 ");
    }
  }

  @Test
  void aMemberNamesItWhenTheClientDoesNot() throws Exception {
    LOG.setLevel(Level.DEBUG);
    try (var log = new LogWatch()) {
      String id = idIn(putAtFollower());
      assertThat(idIn(putAtFollower())).isNotEqualTo(id);
      awaitTwoLines(log, "request " + id + ": PUT /kv/k answered 200 ");
    }
  }

  @Test
  void callsOfTheEtcdApiAreNamedAsWell() {
    LOG.setLevel(Level.DEBUG);
    var headers = new Metadata();
    headers.put(Metadata.Key.of(RequestId.HEADER, Metadata.ASCII_STRING_MARSHALLER), "lock-4");
    try (var log = new LogWatch();
        var client = new EtcdClient(follower().etcd())) {
      client
          .keys
          .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
          .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build());
      awaitTwoLines(log, "request lock-4: etcdserverpb.KV/Put answered OK ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"two words", "a\"quote", "\t"})
  void anIdThatWouldConfuseALogIsNotUsed(String id) throws Exception {
    LOG.setLevel(Level.DEBUG);
    assertThat(idIn(putAtFollower(RequestId.HEADER, id))).matches("[0-9a-f]{16}");
  }

  @Test
  void anIdHasAtMost128Characters() throws Exception {
    for (Level level : List.of(Level.INFO, Level.DEBUG)) {
      LOG.setLevel(level);
      String longest = "x".repeat(128);
      assertThat(idIn(putAtFollower(RequestId.HEADER, longest))).isEqualTo(longest);
      assertThat(putAtFollower(RequestId.HEADER, longest + "x").headers().map())
          .doesNotContainEntry("x-request-id", List.of(longest + "x"));
    }
  }
}
