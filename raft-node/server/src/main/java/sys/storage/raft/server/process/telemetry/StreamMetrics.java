package sys.storage.raft.server.process.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import sys.storage.raft.client.stream.StreamReply.Status;

/**
 * The metrics of {@code /stream}. All meters are created up front, so a request can look up its
 * meters without a lock. Thread-safe.
 */
public final class StreamMetrics {

  /** The operation of a stream request. */
  public enum Method {
    PUT,
    DELETE,
    GET,
    READ
  }

  private final AtomicInteger open = new AtomicInteger();
  private final Map<Method, Meters> meters = new EnumMap<>(Method.class);

  private record Meters(Timer times, Map<Status, Counter> answers) {}

  public StreamMetrics(MeterRegistry registry) {
    Gauge.builder("raft.stream.connections", open::get)
        .description("Streams that are open")
        .register(registry);
    for (Method method : Method.values()) {
      var answers = new EnumMap<Status, Counter>(Status.class);
      for (Status status : Status.values()) {
        answers.put(
            status,
            Counter.builder("raft.stream.requests")
                .description("Stream requests answered")
                .tags("method", text(method), "code", text(status))
                .register(registry));
      }
      Timer times =
          RequestMetrics.timer("raft.stream.request.duration", "Time from a request to its answer")
              .tag("method", text(method))
              .register(registry);
      meters.put(method, new Meters(times, answers));
    }
  }

  private static String text(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  public void opened() {
    open.incrementAndGet();
  }

  public void closed() {
    open.decrementAndGet();
  }

  /** Records a completed request. */
  public void answered(Method method, Status status, long nanos) {
    Meters own = Objects.requireNonNull(meters.get(method));
    own.times().record(nanos, TimeUnit.NANOSECONDS);
    Objects.requireNonNull(own.answers().get(status)).increment();
  }
}
