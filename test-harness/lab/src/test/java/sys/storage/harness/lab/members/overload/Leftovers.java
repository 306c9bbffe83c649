package sys.storage.harness.lab.members.overload;

import static sys.storage.harness.patience.Eventually.await;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import sys.storage.harness.lab.members.nodes.NodeProcess;

/** Finds the queued work and the memory that a member still holds after its clients have gone. */
final class Leftovers {

  private static final Pattern GAUGE =
      Pattern.compile(
          "(?m)^(raft_(?:memory_used_bytes|memory_waiting|password_queue_length|pending_requests|watches)\\S*) (\\S+)$");

  /** The request for the metrics and its connection hold this much, without TLS and with it. */
  private static final int SCRAPE_BYTES = 16 << 10;

  private static final int TLS_SCRAPE_BYTES = 42 << 10;

  private Leftovers() {}

  static void awaitNone(NodeProcess member, SSLContext tls) {
    long expected = member.api().getScheme().equals("https") ? TLS_SCRAPE_BYTES : SCRAPE_BYTES;
    HttpRequest scrape = HttpRequest.newBuilder(member.api().resolve("/metrics")).build();
    try (HttpClient http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build()) {
      await("empty queues and shares at " + member)
          .atMost(Cluster.LIMIT)
          .pollInterval(Duration.ofMillis(200))
          .until(
              () -> in(http.send(scrape, BodyHandlers.ofString()).body(), expected), List::isEmpty);
    }
  }

  private static List<String> in(String metrics, long connectionBytes) {
    if (!GAUGE.matcher(metrics).find()) {
      return List.of("no metrics: " + metrics);
    }
    return GAUGE
        .matcher(metrics)
        .results()
        .filter(gauge ->
            Double.parseDouble(gauge.group(2)) > allowance(gauge.group(1), connectionBytes))
        .map(gauge -> gauge.group())
        .toList();
  }

  private static long allowance(String gauge, long connectionBytes) {
    return gauge.startsWith("raft_memory_used_bytes") && gauge.contains("\"connections\"")
        ? connectionBytes
        : 0;
  }
}
