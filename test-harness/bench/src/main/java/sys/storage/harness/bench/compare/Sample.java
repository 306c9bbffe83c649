package sys.storage.harness.bench.compare;

import java.time.Duration;
import java.util.Locale;
import org.HdrHistogram.Histogram;
import sys.storage.harness.testbed.laboratory.LaboratoryException;

/**
 * The result of measuring one store with a given number of concurrent clients.
 *
 * @param processorMicros the CPU time per operation, summed over all members
 * @param fsyncs the number of fsyncs per operation, summed over all members
 */
public record Sample(
    String store,
    Access access,
    int inFlight,
    double perSecond,
    double p50Millis,
    double p99Millis,
    double processorMicros,
    double fsyncs) {

  /**
   * Summarises a measurement that has just ended.
   *
   * @param before the members' counters at the start of the measurement
   * @throws LaboratoryException if the store has applied fewer writes than it has acknowledged
   */
  static Sample of(
      Contender contender,
      Access access,
      int inFlight,
      Duration length,
      Histogram micros,
      Usage before) {
    Usage used = contender.store().usage().since(before);
    long answered = micros.getTotalCount();
    if (answered == 0 || (access == Access.WRITE && used.writes() < answered)) {
      throw new LaboratoryException(
          "%s answered %,d %s, but its metrics count %,d writes"
              .formatted(contender.name(), answered, access, used.writes()));
    }
    long done = Math.max(answered, used.writes()); // The generator misses the last responses.
    return new Sample(
        contender.name(),
        access,
        inFlight,
        answered * 1e9 / length.toNanos(),
        micros.getValueAtPercentile(50) / 1e3,
        micros.getValueAtPercentile(99) / 1e3,
        used.processorNanos() / 1e3 / done,
        (double) used.fsyncs() / done);
  }

  /** Names the measurement by its store, kind of operation and number of clients. */
  public String name() {
    return "%s, %s, %d in flight".formatted(store, access, inFlight);
  }

  /** Formats the result for the terminal. */
  public String text() {
    return String.format(
        Locale.ROOT,
        "%-19s %,7.0f/s   p50 %.1f ms   p99 %.1f ms   %,.0f µs CPU time   %.2f fsyncs",
        store,
        perSecond,
        p50Millis,
        p99Millis,
        processorMicros,
        fsyncs);
  }
}
