package sys.storage.raft.server.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Serves etcd's GET endpoints for the version, health checks and metrics. Calls may block. */
public final class MonitoringEndpoints implements Pages {

  private static final String[] NO_SNIFFING = {"X-Content-Type-Options", "nosniff"};
  private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";

  private final String version;
  private final HealthIndicators health;
  private final Supplier<String> metrics;

  /** The checks of each probe path, in the order in which they run. */
  private final Map<String, List<Check>> probes;

  /** A named health check. {@code fault} returns why the check fails, or empty if it passes. */
  private record Check(String name, Supplier<Optional<String>> fault) {}

  /**
   * Creates the endpoints.
   *
   * @param version the etcd version to report
   * @param metrics supplies the metrics in Prometheus' text format
   */
  public MonitoringEndpoints(String version, HealthIndicators health, Supplier<String> metrics) {
    this.version = version;
    this.health = health;
    this.metrics = metrics;
    var here = new Check("serializable_read", () -> health.faultOfRead(false));
    this.probes =
        Map.of(
            "/livez",
            List.of(here),
            "/readyz",
            List.of(
                new Check(
                    "non_learner",
                    () -> health.isLearner() ? Optional.of("a learner") : Optional.empty()),
                new Check("data_corruption", () -> health.alarm().filter("CORRUPT"::equals)),
                here,
                new Check("linearizable_read", () -> health.faultOfRead(true))));
  }

  @Override
  public void answer(GatewayHttpExchange exchange) {
    String path = exchange.path();
    List<Check> checks = checks(path);
    if (checks.isEmpty() && !List.of("/version", "/health", "/metrics").contains(path)) {
      text(exchange, HttpResponseStatus.NOT_FOUND, "404 page not found\n", NO_SNIFFING);
    } else if (!exchange.method().equals(HttpMethod.GET)) {
      String[] allowed = {"Allow", "GET", NO_SNIFFING[0], NO_SNIFFING[1]};
      text(exchange, HttpResponseStatus.METHOD_NOT_ALLOWED, "Method Not Allowed\n", allowed);
    } else if (!checks.isEmpty()) {
      probe(exchange, checks, parameters(exchange));
    } else if (path.equals("/health")) {
      health(exchange, parameters(exchange));
    } else if (path.equals("/metrics")) {
      metrics(exchange);
    } else {
      String text =
          "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\",\"storage\":\"%s\"}"
              .formatted(version, version, version);
      exchange.answer(HttpResponseStatus.OK, GatewayHttpExchange.JSON, text);
    }
  }

  private static Map<String, List<String>> parameters(GatewayHttpExchange exchange) {
    try {
      return new QueryStringDecoder(exchange.uri()).parameters();
    } catch (IllegalArgumentException _) {
      return Map.of(); // The query has an invalid percent-encoding.
    }
  }

  private static void text(
      GatewayHttpExchange exchange, HttpResponseStatus status, String text, String... headers) {
    exchange.answer(status, GatewayHttpExchange.TEXT, text, headers);
  }

  /** Returns all checks of a probe, or the single check that a subpath names. */
  private List<Check> checks(String path) {
    int slash = path.indexOf('/', 1);
    return slash < 0
        ? probes.getOrDefault(path, List.of())
        : probes.getOrDefault(path.substring(0, slash), List.of()).stream()
            .filter(check -> check.name().equals(path.substring(slash + 1)))
            .toList();
  }

  private static void probe(
      GatewayHttpExchange exchange, List<Check> checks, Map<String, List<String>> parameters) {
    List<String> excluded = parameters.getOrDefault("exclude", List.of());
    var lines = new StringBuilder();
    boolean passes = true;
    for (Check check : checks) {
      if (excluded.contains(check.name())) {
        continue;
      }
      Optional<String> fault = check.fault().get();
      passes &= fault.isEmpty();
      lines.append(
          fault
              .map(why -> "[-]%s failed: %s\n".formatted(check.name(), why))
              .orElse("[+]%s ok\n".formatted(check.name())));
    }
    if (passes) {
      String told = parameters.containsKey("verbose") ? lines + "ok\n" : "ok\n";
      text(exchange, HttpResponseStatus.OK, told, NO_SNIFFING);
    } else {
      text(exchange, HttpResponseStatus.SERVICE_UNAVAILABLE, lines.toString(), NO_SNIFFING);
    }
  }

  private void health(GatewayHttpExchange exchange, Map<String, List<String>> parameters) {
    boolean here = parameters.getOrDefault("serializable", List.of()).contains("true");
    List<String> excluded = parameters.getOrDefault("exclude", List.of());
    Optional<String> fault =
        health
            .alarm()
            .filter(alarm -> !excluded.contains(alarm))
            .map(alarm -> "ALARM " + alarm)
            .or(() ->
                here || health.knowsLeader() ? Optional.empty() : Optional.of("RAFT NO LEADER"))
            .or(() -> health.faultOfRead(!here).map(why -> "RANGE ERROR:" + why));
    var reason = new String(JsonStringEncoder.getInstance().quoteAsString(fault.orElse("")));
    String text = "{\"health\":\"%s\",\"reason\":\"%s\"}".formatted(fault.isEmpty(), reason);
    if (fault.isEmpty()) {
      text(exchange, HttpResponseStatus.OK, text);
    } else {
      text(exchange, HttpResponseStatus.SERVICE_UNAVAILABLE, text + "\n", NO_SNIFFING);
    }
  }

  private void metrics(GatewayHttpExchange exchange) {
    byte[] text = metrics.get().getBytes(UTF_8);
    exchange.answer(HttpResponseStatus.OK, METRICS, exchange.memory().account().hold(text, 0));
  }
}
