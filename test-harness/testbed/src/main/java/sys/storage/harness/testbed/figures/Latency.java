package sys.storage.harness.testbed.figures;

import java.util.List;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;
import sys.storage.harness.testbed.history.Operation;

/**
 * The latency of successful operations, in microseconds with three significant digits. The clients
 * form a closed loop, so a pause delays at most one operation per client. The percentiles should
 * therefore be read together with {@link Pauses}.
 */
public record Latency(
    long count, long p50Micros, long p90Micros, long p99Micros, long p999Micros, long maxMicros) {

  private static final int SIGNIFICANT_DIGITS = 3;

  /**
   * Computes the percentiles of a history.
   *
   * @param which selects the operations; it must select only operations that have a response
   */
  public static Latency of(List<Operation> operations, Predicate<Operation> which) {
    var histogram = new Histogram(SIGNIFICANT_DIGITS);
    operations.stream()
        .filter(which)
        .map(Operation::recorded)
        .forEach(it -> histogram.recordValue((it.returnTime() - it.callTime()) / 1_000));
    return new Latency(
        histogram.getTotalCount(),
        histogram.getValueAtPercentile(50),
        histogram.getValueAtPercentile(90),
        histogram.getValueAtPercentile(99),
        histogram.getValueAtPercentile(99.9),
        histogram.getMaxValue());
  }
}
