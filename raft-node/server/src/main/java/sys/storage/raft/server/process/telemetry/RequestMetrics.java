package sys.storage.raft.server.process.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.IntSupplier;

/** Metric definitions that all APIs share. */
public final class RequestMetrics {

  /** The buckets range from a read on an idle leader to a write that waits for an election. */
  private static final Duration[] BUCKETS =
      Arrays.stream(
              new long[] {
                250,
                500,
                1_000,
                2_500,
                5_000,
                10_000,
                25_000,
                50_000,
                100_000,
                250_000,
                500_000,
                1_000_000,
                2_500_000,
                10_000_000
              })
          .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
          .toArray(Duration[]::new);

  private RequestMetrics() {}

  /** Returns a builder for a histogram of request latencies. */
  public static Timer.Builder timer(String name, String description) {
    return Timer.builder(name).description(description).serviceLevelObjectives(BUCKETS);
  }

  /**
   * Exports the number of open watches.
   *
   * @param api the API through which the watches were opened
   */
  public static void watches(MeterRegistry registry, String api, IntSupplier open) {
    Gauge.builder("raft.watches", open::getAsInt)
        .description("Watches that are open")
        .tag("api", api)
        .register(registry);
  }
}
