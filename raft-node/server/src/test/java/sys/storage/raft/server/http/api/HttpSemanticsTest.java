package sys.storage.raft.server.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sys.storage.raft.client.Json;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.testing.BadInputCluster;
import sys.storage.raft.server.testing.Http;

/** What browsers, proxies and monitors expect of any HTTP server (RFC 9110, RFC 9457). */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class HttpSemanticsTest {

  private static final String WRITE = "{\"value\":\"v\"}";

  private Optional<BadInputCluster> started = Optional.empty();

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    started = Optional.of(new BadInputCluster(directory));
  }

  @AfterAll
  void stop() throws IOException {
    cluster().close();
  }

  private BadInputCluster cluster() {
    return started.orElseThrow();
  }

  private List<TestNode> members() {
    return List.of(cluster().leader(), cluster().follower());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/kv/there",
        "/kv/absent",
        "/kv/%FF",
        "/kv",
        "/kv?limit=0",
        "/health",
        "/health/live",
        "/health/ready",
        "/status",
        "/state",
        "/get_all_data",
        "/metrics",
        "/operate_data",
        "/nothing"
      })
  void headIsGetWithoutContent(String path) throws Exception {
    Http.put(cluster().leader().api().resolve("/kv/there"), "v");
    Http.put(cluster().leader().api().resolve("/kv/long"), "v".repeat(100_000));
    for (TestNode node : List.of(cluster().leader(), cluster().follower(), cluster().blank())) {
      assertHeadIsGet(node.api(), path);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/admin/status", "/admin/faults", "/admin/nothing"})
  void headIsGetOnTheAdminPortToo(String path) throws Exception {
    assertHeadIsGet(cluster().leader().adminUri(), path);
  }

  /**
   * On one connection: content after a HEAD would be taken for the next answer. The connection is
   * not said to end with the GET, whose long answers would then need no chunks.
   */
  private static void assertHeadIsGet(URI port, String path) throws IOException {
    String head = "HEAD " + path + " HTTP/1.1\r\nHost: x\r\n\r\n";
    String get = "GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n";
    String both = RawRequestTest.send(port, head + get);

    int second = both.indexOf("HTTP/1.1", 1);
    assertThat(second).as(both).isPositive();
    assertThat(both.substring(0, second)).endsWith("\r\n\r\n");
    assertThat(fields(both.substring(0, second))).isEqualTo(fields(both.substring(second)));
  }

  /**
   * Status line and headers, but for what differs from one moment to the next; sorted, because the
   * order of fields of different names means nothing (RFC 9110, 5.3).
   */
  private static List<String> fields(String answer) {
    return answer
        .substring(0, answer.indexOf("\r\n\r\n"))
        .lines()
        .filter(line -> !line.startsWith("Date:") && !line.startsWith("Connection:"))
        .map(line -> line.startsWith("Content-Length") ? "Content-Length" : line)
        .sorted()
        .toList();
  }

  @Test
  void aWatchAsksProxiesNotToHoldItBackAndItsHeadEnds() throws Exception {
    URI watch = cluster().follower().api().resolve("/watch");

    HttpResponse<String> answer = Http.send(watch, "HEAD", "");

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Content-Type").orElse(""))
        .startsWith("text/event-stream");
    assertThat(answer.headers().firstValue("X-Accel-Buffering")).contains("no");
    assertThat(answer.headers().firstValue("Cache-Control").orElse("")).contains("no-cache");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "/kv/k; DELETE, GET, HEAD, OPTIONS, POST, PUT",
        "/kv; GET, HEAD, OPTIONS, POST",
        "/operate_data; OPTIONS, POST",
        "/health/ready; GET, HEAD, OPTIONS"
      })
  void theMethodsAreToldWhateverIsAccepted(String path, String methods) throws Exception {
    for (String accept : List.of("*/*", "text/html,application/xhtml+xml", "application/json")) {
      URI uri = cluster().follower().api().resolve(path);
      HttpResponse<String> options = Http.send(uri, "OPTIONS", "", "Accept", accept);
      HttpResponse<String> wrong = Http.send(uri, "PATCH", "", "Accept", accept);

      assertThat(options.statusCode()).isEqualTo(204);
      assertThat(wrong.statusCode()).isEqualTo(405);
      assertThat(options.headers().firstValue("Allow")).contains(methods);
      assertThat(wrong.headers().firstValue("Allow")).contains(methods);
    }
    assertThat(
            Http.send(cluster().follower().api().resolve("/nothing"), "OPTIONS", "").statusCode())
        .isEqualTo(404);
  }

  /** The clients of the first release name nothing that they accept, and compare the name alone. */
  @Test
  void theTypeOfAProblemIsAUriForWhoeverSaysWhatHeAccepts() throws Exception {
    for (TestNode node : members()) {
      URI absent = node.api().resolve("/kv/absent");
      assertThat(json(Http.get(absent)).path("type").asText()).isEqualTo("not-found");
      assertThat(json(Http.get(absent, "Accept", "*/*")).path("type").asText())
          .isEqualTo("/problems/not-found");
      String broken = "GET /kv/a|b HTTP/1.1\r\nHost: x\r\nConnection: close\r\n";
      assertThat(RawRequestTest.send(node.api(), broken + "\r\n")).contains("\"bad-request\"");
      assertThat(RawRequestTest.send(node.api(), broken + "Accept: */*\r\n\r\n"))
          .contains("\"/problems/bad-request\"");
    }
  }

  private static JsonNode json(HttpResponse<String> response) throws IOException {
    return Json.MAPPER.readTree(response.body());
  }

  static List<String> oddKeys() {
    return List.of(
        "C:\\temp",
        "tab\there",
        "line\r\nbreak",
        "\u0001\u001F\u007F",
        ".",
        "..",
        "../..",
        "../../../x",
        "a/../b",
        "a/./b",
        "/",
        "//",
        "/a//b/",
        "a/",
        "%2F",
        "%",
        "%zz",
        "a;b=c",
        "a?b#c",
        "+ +",
        "\uFFFD",
        "\uFEFFbom",
        "e\u0301",
        "\uD83D\uDE00",
        "中".repeat(1_365),
        "\uD83D\uDE00".repeat(1_024),
        "\\".repeat(4_096));
  }

  /** By path, page and batch, through the leader and through another. */
  @ParameterizedTest
  @MethodSource("oddKeys")
  void aKeyThatCanBeWrittenCanBeReadAndDeletedEverywhere(String key) throws Exception {
    String put = batch("put", key, ",\"value\":\"v\"");
    String delete = batch("delete", key, "");
    String encoded = encode(key);
    for (TestNode writer : members()) {
      for (TestNode reader : members()) {
        URI batch = writer.api().resolve("/kv");
        URI path = URI.create(reader.api() + "/kv/" + encoded);
        URI page = URI.create(reader.api() + "/kv?prefix=" + encoded);
        URI rest = URI.create(page + "&after=" + encoded);
        assertOk(Http.postJson(batch, put));
        assertThat(json(assertOk(Http.get(path))).path("key").asText()).isEqualTo(key);
        assertThat(json(assertOk(Http.get(page))).findValuesAsText("key")).contains(key);
        assertThat(json(assertOk(Http.get(rest))).findValuesAsText("key")).doesNotContain(key);
        assertThat(json(assertOk(Http.send(path, "DELETE", ""))).path("deleted").asBoolean())
            .isTrue();
        assertOk(Http.put(path, "v"));
        assertOk(Http.postJson(batch, delete));
        assertThat(Http.get(path).statusCode()).isEqualTo(404);
      }
    }
  }

  private static String batch(String action, String key, String more) throws IOException {
    return "{\"operations\":[{\"action\":\"%s\",\"key\":%s%s}]}"
        .formatted(action, Json.MAPPER.writeValueAsString(key), more);
  }

  private static HttpResponse<String> assertOk(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer;
  }

  /** Every byte. */
  private static String encode(String key) {
    var encoded = new StringBuilder();
    for (byte b : key.getBytes(UTF_8)) {
      encoded.append("%%%02X".formatted(b));
    }
    return encoded.toString();
  }

  /** As people type them, and some libraries send them. */
  @ParameterizedTest
  @ValueSource(strings = {"a/../b", "a//b", "a/.", "..", ";x", "a/..;/b", "%2e%2E", "%2F..%2f"})
  void aPathIsTakenAsItStands(String path) throws Exception {
    var keys = new ArrayList<String>();
    for (TestNode node : members()) {
      String end = " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n";
      String put = "PUT /kv/" + path + end + "Content-Length: 13\r\n\r\n" + WRITE;
      String type = "Content-Type: application/json\r\nContent-Length";
      String answer = RawRequestTest.send(node.api(), put.replace("Content-Length", type));
      assertThat(answer).startsWith("HTTP/1.1 200");
      keys.add(json(answer).path("key").asText());
      assertThat(RawRequestTest.send(node.api(), "GET /kv/" + path + end + "\r\n"))
          .startsWith("HTTP/1.1 200");
    }
    assertThat(keys).containsOnly(URLDecoder.decode(path, UTF_8));
  }

  private static JsonNode json(String answer) throws IOException {
    return Json.MAPPER.readTree(answer.substring(answer.indexOf("\r\n\r\n") + 4));
  }

  /** {@code R} is the revision of the key, {@code O} an older one. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '\'',
      value = {
        "GET;    '';                                      200",
        "GET;    'If-None-Match: \"R\"';                  304",
        "GET;    'If-None-Match: W/\"R\"';                304",
        "GET;    'If-None-Match: *';                      304",
        "HEAD;   'If-None-Match: \"R\"';                  304",
        "GET;    'If-None-Match: \"O\", \"a,b\" , W/\"R\"'; 304",
        "GET;    'If-None-Match: \"O\"|If-None-Match: \"R\"'; 304",
        "GET;    'If-None-Match: \"O\"';                  200",
        "GET;    'If-None-Match: \"R-gzip\"';             200",
        "GET;    'If-Match: \"R\"';                       200",
        "GET;    'If-Match: \"O\"';                       412",
        "GET;    'If-Match: \"O\"|If-None-Match: \"R\"';  412",
        "GET;    'If-Match: \"R\"|If-None-Match: \"R\"';  304",
        "PUT;    'If-Match: *';                           200",
        "PUT;    'If-Match: \"R\"';                       200",
        "PUT;    'If-Match: R';                           200",
        "PUT;    'If-Match: W/\"R\"';                     412",
        "PUT;    'If-Match: \"O\"';                       412",
        "PUT;    'If-Match: \"O\",\"R\"';                 200",
        "PUT;    'If-Match: \"R\",\"O\"';                 200",
        "PUT;    'If-Match: \"O\"|If-Match: \"R\"';       200",
        "PUT;    'If-Match: \"x\"';                       412",
        "PUT;    'If-Match: \"99999999999999999999\"';    412",
        "PUT;    'If-None-Match: *';                      412",
        "PUT;    'If-None-Match: \"R\"';                  412",
        "PUT;    'If-None-Match: \"O\", W/\"R\"';         412",
        "PUT;    'If-None-Match: \"O\"';                  200",
        "PUT;    'If-Match: \"R\"|If-None-Match: \"O\"';  200",
        "PUT;    'If-Match: \"R\"|If-None-Match: *';      412",
        "DELETE; 'If-Match: \"O\"';                       412",
        "DELETE; 'If-None-Match: \"R\"';                  412",
        "DELETE; 'If-Match: \"R\"';                       200"
      })
  void conditionsAreThoseOfTheStandard(String method, String headers, int status) throws Exception {
    for (TestNode node : members()) {
      URI uri = node.api().resolve("/kv/conditional");
      String old = Long.toString(json(Http.put(uri, "1")).path("revision").asLong());
      String now = Long.toString(json(Http.put(uri, "2")).path("revision").asLong());
      String lines =
          ("Connection: close" + (headers.isEmpty() ? "" : "|" + headers))
              .replace("R", now)
              .replace("O", old);
      String body = method.equals("PUT") ? WRITE : "";
      String answer =
          RawRequestTest.send(
              node.api(),
              "%s /kv/conditional HTTP/1.1|Host: x|Content-Type: application/json|%s|Content-Length: %d||%s"
                  .formatted(method, lines, body.length(), body)
                  .replace("|", "\r\n"));

      assertThat(answer).startsWith("HTTP/1.1 " + status);
      if (status == 304) {
        assertThat(answer).contains("ETag: \"" + now + "\"").endsWith("\r\n\r\n");
      }
      String after = json(Http.get(uri)).path("revision").asText();
      boolean writes = method.equals("PUT") || method.equals("DELETE");
      assertThat(!after.equals(now)).isEqualTo(writes && status == 200);
    }
  }
}
