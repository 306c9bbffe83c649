package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sys.storage.harness.patience.Patience;
import sys.storage.raft.server.TestNode;
import sys.storage.raft.server.etcd.EtcdctlTest;
import sys.storage.raft.server.testing.GatewaySocket;
import sys.storage.raft.server.testing.RealEtcd;
import sys.storage.raft.server.testing.TestCluster;

/** The same requests without gRPC, to a real etcd and to a cluster, have the same answers. */
@Tag("etcd")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class GatewayComparisonTest {

  /** Method, path, a header if there is one, body. */
  private static final Pattern LINE =
      Pattern.compile(
          "(?<method>[A-Z]+) (?<path>\\S+)( (?<header>[A-Z][\\w-]*:\\S+))?( (?<body>.*))?");

  private static final Pattern LOGIN = Pattern.compile("\"token\": *\"([^\"]+)\"");

  /** A stream says nothing more. */
  private static final int SILENCE_MILLIS = 1_500;

  /** Different at each run of one and the same server, or chosen by it. */
  private static final Set<String> OWN =
      Set.of("cluster_id", "member_id", "raft_term", "token", "TTL", "grantedTTL");

  private static final ObjectMapper JSON = new ObjectMapper();

  /** One server, and the token of the last login there. */
  private static final class Server {
    private final String address;
    private String token = "";

    private Server(String address) {
      this.address = address;
    }

    private String answer(String line) throws Exception {
      Matcher request = LINE.matcher(line);
      assertThat(request.matches()).as(line).isTrue();
      String body = Objects.requireNonNullElse(request.group("body"), "");
      HttpRequest.Builder built =
          HttpRequest.newBuilder(URI.create("http://" + address + request.group("path")))
              .method(request.group("method"), BodyPublishers.ofString(body));
      String header = request.group("header");
      if (header != null) {
        String[] parts = header.replace("TOKEN", token).replace(',', ' ').split(":", 2);
        built.header(parts[0], parts[1]);
      }
      HttpResponse<InputStream> answer =
          TestNode.HTTP
              .sendAsync(built.build(), BodyHandlers.ofInputStream())
              .get(Patience.stretched(TestCluster.PATIENCE).toSeconds(), TimeUnit.SECONDS);
      String type = answer.headers().firstValue("Content-Type").orElse("");
      return answer.statusCode() + " " + type + "\n" + read(answer.body());
    }

    /** Watches and renews a lease over WebSockets. */
    private List<String> overWebSockets() throws Exception {
      var messages = new ArrayList<String>();
      try (var watch = GatewaySocket.open(address, "/v3/watch");
          var renewals = GatewaySocket.open(address, "/v3/lease/keepalive")) {
        watch.send("{\"create_request\":{\"key\":\"d3M=\",\"watch_id\":5}}");
        messages.add(watch.next());
        messages.add(answer("POST /v3/kv/put {\"key\":\"d3M=\"}"));
        messages.add(watch.next());
        watch.send("{\"cancel_request\":{\"watch_id\":5}}");
        messages.add(watch.next());
        for (int lease : List.of(8, 99)) {
          renewals.send("{\"ID\":%d}".formatted(lease));
          messages.add(renewals.next());
        }
      }
      return messages.stream().map(Server::normal).toList();
    }

    /** Reads what comes until there is nothing more, or a stream is silent for a while. */
    private String read(InputStream body) throws Exception {
      var text = new StringWriter(); // Written by another thread.
      var end = new CompletableFuture<Boolean>();
      Thread.startVirtualThread(() -> {
        try (var reader = new InputStreamReader(body, UTF_8)) {
          var part = new char[1 << 16];
          for (int count = reader.read(part); count >= 0; count = reader.read(part)) {
            text.write(part, 0, count);
          }
          end.complete(true);
        } catch (IOException e) {
          end.complete(false);
        }
      });
      for (int seen = -1; seen < text.toString().length() && !end.isDone(); ) {
        seen = text.toString().length();
        var _ = end.copy().completeOnTimeout(false, SILENCE_MILLIS, TimeUnit.MILLISECONDS).get();
      }
      boolean whole = end.getNow(false);
      body.close();
      Matcher login = LOGIN.matcher(text.toString());
      token = login.find() ? login.group(1) : token;
      // Go writes checks in any order, and some blanks as others, so that programs do not compare.
      return text.toString()
              .replace('\u00a0', ' ')
              .lines()
              .map(Server::normal)
              .sorted()
              .collect(Collectors.joining("\n"))
          + (whole ? "\nend" : "\ngoes on");
    }

    private static String normal(String line) {
      try {
        return line.startsWith("{") ? normal(JSON.readTree(line)).toString() : line;
      } catch (JsonProcessingException e) {
        return line;
      }
    }

    private static JsonNode normal(JsonNode node) {
      if (node instanceof ObjectNode object) {
        for (String name : OWN) {
          if (object.has(name)) {
            object.put(name, "*");
          }
        }
      }
      node.forEach(Server::normal);
      return node;
    }
  }

  private static List<String> requests() throws IOException {
    try (InputStream file =
        GatewayComparisonTest.class.getResourceAsStream("gateway-requests.txt")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }

  @Test
  void theAnswersAreThoseOfEtcd(@TempDir Path directory) throws Exception {
    try (RealEtcd real = RealEtcd.start(directory);
        TestCluster cluster = TestCluster.withEtcd(directory, 3)) {
      EtcdctlTest.run(real.address(), "endpoint health", directory, List.of());
      var etcd = new Server(real.address());
      var ours = new Server(cluster.follower().etcd());
      var wanted = new ArrayList<String>();
      var found = new ArrayList<String>();
      for (String line : requests()) {
        wanted.add(line + "\n" + etcd.answer(line));
        found.add(line + "\n" + ours.answer(line));
      }
      wanted.addAll(etcd.overWebSockets());
      found.addAll(ours.overWebSockets());
      System.out.printf("etcd: %d requests as JSON, the same answers%n", found.size());
      assertThat(found).containsExactlyElementsOf(wanted);
    }
  }
}
