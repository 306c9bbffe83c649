package sys.storage.harness.bench;

import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * The throughput and latency measured for a {@link Demand}.
 *
 * @param perSecond the number of successful operations per second
 * @param failed the number of operations that were refused or have an unknown outcome
 */
record Rate(
    Demand demand,
    double perSecond,
    long failed,
    double p50Millis,
    double p90Millis,
    double p99Millis,
    double p999Millis,
    double maxMillis) {

  /**
   * Summarises a measurement that lasted {@code nanos}.
   *
   * @param micros the latencies of the successful operations that were due during the measurement
   * @param answered the number of operations that succeeded during the measurement
   */
  static Rate of(Demand demand, Histogram micros, long answered, long failed, long nanos) {
    return new Rate(
        demand,
        Math.round(answered * 1e10 / nanos) / 10.0,
        failed,
        millis(micros.getValueAtPercentile(50)),
        millis(micros.getValueAtPercentile(90)),
        millis(micros.getValueAtPercentile(99)),
        millis(micros.getValueAtPercentile(99.9)),
        millis(micros.getMaxValue()));
  }

  private static double millis(long micros) {
    return micros / 1_000.0;
  }

  String text() {
    return String.format(
        Locale.ROOT,
        "%,8.0f/s   p50 %.1f ms   p99 %.1f ms%s",
        perSecond,
        p50Millis,
        p99Millis,
        failed == 0 ? "" : "   %,d failed".formatted(failed));
  }
}
