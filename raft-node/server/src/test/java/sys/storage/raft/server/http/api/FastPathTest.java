package sys.storage.raft.server.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.SharedCluster;
import sys.storage.raft.server.testing.TestCluster;

/**
 * Plain requests are answered without a thread and a route of their own, and nothing but the time
 * may tell.
 */
class FastPathTest extends SharedCluster {

  private static final String JSON = "application/json";
  private static final String BYTES = "application/octet-stream";

  record Asked(String method, String path, String type, String body) {}

  @Override
  protected TestCluster create(Path directory) throws IOException {
    return TestCluster.of(directory, 3);
  }

  static Stream<Asked> requests() {
    return Stream.of(
        new Asked("PUT", "/kv/there", JSON, "{\"value\":\"text\"}"),
        new Asked("PUT", "/kv/there", JSON, "{\"value\":\"h\\u00e4llo ä \\\"q\\\"\"}"),
        new Asked("PUT", "/kv/there", JSON, "{\"value\":\"\\ud800\"}"),
        new Asked("PUT", "/kv/there", JSON, "{\"value\":1}"),
        new Asked("PUT", "/kv/there", JSON, "{\"valueBase64\":\"/w==\"}"),
        new Asked("PUT", "/kv/there", JSON, "{\"value\":\"v\"} more"),
        new Asked("PUT", "/kv/there", JSON, "{\"value\":\"v\",\"other\":1}"),
        new Asked("PUT", "/kv/there", JSON, ""),
        new Asked("PUT", "/kv/there", "text/plain", "v"),
        new Asked("PUT", "/kv/there", BYTES, ""),
        new Asked("PUT", "/kv/there", BYTES, "x".repeat(5_000)),
        new Asked("POST", "/kv/a/b.c:d-e_f", BYTES, "v"),
        new Asked("PUT", "/kv/a//b", BYTES, "v"),
        new Asked("PUT", "/kv/%C3%A4", BYTES, "v"),
        new Asked("GET", "/kv/there", "", ""),
        new Asked("GET", "/kv/there", BYTES, ""),
        new Asked("GET", "/kv/there", JSON, ""),
        new Asked("GET", "/kv/there?consistency=lease", BYTES, ""),
        new Asked("GET", "/kv/there?consistency=none", "", ""),
        new Asked("GET", "/kv/absent", "", ""),
        new Asked("GET", "/kv/absent", BYTES, ""),
        new Asked("DELETE", "/kv/there?consistency=local", "", ""),
        new Asked("DELETE", "/kv/absent", "", ""),
        new Asked("PATCH", "/kv/there", "", ""));
  }

  @ParameterizedTest
  @MethodSource("requests")
  void bothWaysGiveTheSameAnswer(Asked asked) throws Exception {
    for (TestNode node : List.of(cluster().leader(), cluster().follower())) {
      send(node, new Asked("PUT", "/kv/there", BYTES, "before"), false);
      String quick = described(send(node, asked, false));
      String usual = described(send(node, asked, true));
      assertThat(quick).isEqualTo(usual);
    }
  }

  /** A follower may execute a write between the two answers. */
  @ParameterizedTest
  @ValueSource(strings = {"", JSON, BYTES})
  void localReadsAreTheSameAtTheLeader(String type) throws Exception {
    TestNode leader = cluster().leader();
    send(leader, new Asked("PUT", "/kv/there", BYTES, "local"), false);
    for (String key : List.of("there", "absent")) {
      var asked = new Asked("GET", "/kv/" + key + "?consistency=local", type, "");
      assertThat(described(send(leader, asked, false)))
          .isEqualTo(described(send(leader, asked, true)));
    }
  }

  /** The fast path gives up on this request only after it has built the body. */
  @Test
  void aSmallValueWithLongJsonGetsTheSameAnswer() throws Exception {
    TestNode leader = cluster().leader();
    send(leader, new Asked("PUT", "/kv/escaped", BYTES, "\1".repeat(4_000)), false);
    var asked = new Asked("GET", "/kv/escaped", JSON, "");

    HttpResponse<String> answer = send(leader, asked, false);

    assertThat(answer.body()).contains("\\u0001".repeat(4_000));
    assertThat(described(answer)).isEqualTo(described(send(leader, asked, true)));
  }

  @Test
  void aWriteOnTheFastPathIsVisibleAtOnce() throws Exception {
    for (TestNode writer : cluster().nodes()) {
      String value = "by " + writer.id().name();
      send(writer, new Asked("PUT", "/kv/seen", BYTES, value), false);
      for (TestNode reader : cluster().nodes()) {
        assertThat(send(reader, new Asked("GET", "/kv/seen", "", ""), false).body())
            .contains("\"value\":\"" + value + "\"");
      }
      send(writer, new Asked("DELETE", "/kv/seen", "", ""), false);
      assertThat(send(writer, new Asked("GET", "/kv/seen", "", ""), false).statusCode())
          .isEqualTo(404);
    }
  }

  /**
   * @param usually with a header that only the usual way understands
   */
  private static HttpResponse<String> send(TestNode node, Asked asked, boolean usually)
      throws IOException, InterruptedException {
    URI uri = node.api().resolve(asked.path());
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .method(
                asked.method(),
                asked.type().isEmpty()
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(asked.body()));
    if (!asked.type().isEmpty()) {
      request.header(asked.method().equals("GET") ? "Accept" : "Content-Type", asked.type());
    }
    if (usually) {
      request.header("Content-Encoding", "identity");
    }
    return TestNode.HTTP.send(request.build(), BodyHandlers.ofString());
  }

  /** Everything but positions and the date. */
  private static String described(HttpResponse<String> response) {
    var headers = new TreeMap<>(response.headers().map());
    headers.remove("date");
    headers.remove("content-length");
    return (response.statusCode() + " " + headers + " " + response.body())
        .replaceAll(
            "(?i)(x-raft-[a-z]+=\\[|revision\":|index\":|index |revision |etag=\\[\")\\d+", "$1n")
        .replaceAll("(?i)(version|createRevision)\":\\d+", "$1\":n");
  }
}
