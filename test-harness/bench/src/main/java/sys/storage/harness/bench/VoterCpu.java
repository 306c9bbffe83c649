package sys.storage.harness.bench;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import sys.storage.harness.testbed.cluster.NodeReach;
import sys.storage.harness.testbed.cluster.PodProcesses;

/** Reads the CPU time of the voters. */
final class VoterCpu implements AutoCloseable {

  static final String METRIC = "process_cpu_seconds_total";

  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);

  private final Site site;
  private final PodProcesses processes;
  private final HttpClient http;

  VoterCpu(Site site, PodProcesses processes) {
    this.site = site;
    this.processes = processes;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .sslContext(site.members().tls())
            .build();
  }

  /**
   * Returns the total CPU time of all voters since they started. Returns NaN if a voter is not a
   * process of the local test cluster and does not export {@link #METRIC}.
   */
  double seconds() throws IOException, InterruptedException {
    double sum = 0;
    for (Pod pod : site.cluster().pods()) {
      Optional<Duration> local =
          processes.of(pod).flatMap(process -> process.info().totalCpuDuration());
      sum += local.isPresent() ? local.get().toNanos() / 1e9 : exported(pod);
    }
    return sum;
  }

  private double exported(Pod pod) throws IOException, InterruptedException {
    URI metrics = site.address(pod, NodeReach.API_PORT).orElseThrow().resolve("/metrics");
    return http.send(
            HttpRequest.newBuilder(metrics).timeout(ANSWER_WITHIN).build(), BodyHandlers.ofString())
        .body()
        .lines()
        .filter(line -> line.startsWith(METRIC + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(METRIC.length() + 1)))
        .findFirst()
        .orElse(Double.NaN);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
