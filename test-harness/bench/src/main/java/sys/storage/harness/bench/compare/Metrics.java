package sys.storage.harness.bench.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import sys.storage.harness.testbed.laboratory.BackgroundProcess;
import sys.storage.harness.testbed.laboratory.LaboratoryException;
import sys.storage.harness.testbed.laboratory.LoopbackCertificate;

/** Reads the Prometheus metrics that members export at {@code /metrics}. */
public final class Metrics implements AutoCloseable {

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final HttpClient http;

  public Metrics() {
    this(Optional.empty());
  }

  Metrics(Optional<LoopbackCertificate> certificate) {
    this.http = LoopbackCertificate.httpClient(certificate);
  }

  /**
   * Returns the current value of a metric.
   *
   * @param name the name of a metric without labels
   * @throws LaboratoryException if the member does not export the metric
   */
  public long read(URI member, String name) {
    return (long) read(member).applyAsDouble(name);
  }

  /** Returns the values of one scrape, by name. */
  ToDoubleFunction<String> read(URI member) {
    String page = page(member);
    return name ->
        page.lines()
            .filter(line -> line.startsWith(name + " "))
            .map(line -> Double.parseDouble(line.substring(name.length() + 1)))
            .findFirst()
            .orElseThrow(
                () -> new LaboratoryException(member + " does not export the metric " + name));
  }

  /** Adds up all series of a metric that have a label, such as {@code grpc_method="Txn"}. */
  static double sum(String pages, String name, String label) {
    return pages
        .lines()
        .filter(line -> line.startsWith(name + "{") && line.contains(label))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  String page(URI member) {
    HttpRequest request = HttpRequest.newBuilder(member.resolve("/metrics")).timeout(LIMIT).build();
    try {
      return http.send(request, BodyHandlers.ofString()).body();
    } catch (IOException e) {
      throw new UncheckedIOException(member + " does not serve its metrics", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LaboratoryException("interrupted while " + member + " was asked", e);
    }
  }

  /** Returns the CPU time of a running process. */
  static long processorNanos(BackgroundProcess process) {
    return ProcessHandle.of(process.pid())
        .flatMap(handle -> handle.info().totalCpuDuration())
        .orElseThrow(() -> new LaboratoryException("a member has exited: see " + process.log()))
        .toNanos();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
